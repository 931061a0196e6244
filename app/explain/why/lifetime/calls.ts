// Whether the cause of a container's failed look-up or connection is gone.
import { isIPv4 } from 'node:net';
import type { Call } from '../../../cluster/diagnostics.ts';
import type { Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { isReady } from '../../objects/pods.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { DNS_SERVICE, nameUnresolved } from '../causes/dns.ts';
import type { Investigation } from '../investigation.ts';

/** The time of a write is cut to the second. */
const ROUNDING_MS = 999;

export function wouldSucceed({ host, port, at }: Call, pod: Stored<Pod>, context: Investigation): boolean {
  const addresses = addressesOf(host, pod, context);
  if (addresses.length === 0) return false;
  if (port === undefined) return lastDnsChange(host, pod, context) + ROUNDING_MS >= at;
  return addresses.every((address) => podWouldConnect(pod, address, port, context));
}

export function podWouldConnect(pod: Stored<Pod>, address: string, port: number, { cluster }: Investigation): boolean {
  const podIp = pod.status?.podIP ?? '';
  return cluster.capability('visitors')?.wouldConnect({ podIp }, address, port) ?? false;
}

/** `db-0.db` is a Pod's name in the subdomain of Service db. */
function serviceNamed(host: string, pod: Stored<Pod>, { objects }: Investigation): Stored<Service> | undefined {
  const { namespace } = pod.metadata;
  return (
    objects.get<Service>(serviceRefOf(host, namespace)) ??
    objects.get<Service>(serviceRefOf(`${host}.${namespace}`, namespace))
  );
}

/** Empty if the name does not resolve, or Orrery cannot tell. */
function addressesOf(host: string, pod: Stored<Pod>, context: Investigation): string[] {
  if (isIPv4(host)) return [host];
  if (host === 'localhost') return ['127.0.0.1'];
  const service = serviceNamed(host, pod, context);
  const clusterIP = service?.spec?.clusterIP;
  if (!service || !clusterIP || nameUnresolved(host, pod, context)) return [];
  const [label] = host.split('.');
  const isOfService = label === service.metadata.name;
  if (clusterIP !== 'None') return isOfService ? [clusterIP] : [];
  return context
    .podsBehind(service)
    .filter((server) => isReady(server) && (isOfService || server.spec?.hostname === label))
    .flatMap(({ status }) => status?.podIP ?? []);
}

/** A name can be wrong in ways that no object shows, so only a later change says that a look-up may go differently. */
function lastDnsChange(host: string, pod: Stored<Pod>, context: Investigation): number {
  const services = [serviceNamed(host, pod, context), context.objects.get<Service>(DNS_SERVICE)];
  const written = services.flatMap((service) => (service ? [service, ...context.slices(service)] : []));
  return Math.max(...written.map((object) => lastWriteOf(object)));
}
