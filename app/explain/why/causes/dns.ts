import { isIP } from 'node:net';
import { isOnInternet } from '../../../base/k8s/internet.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { ConfigMap, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { about, faultOnly, firstFinding, resultOf, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { endpointsProblem } from './backends.ts';
import { apiDown } from './api-servers.ts';
import { cutBetween, cutFromApiServer } from './machines.ts';
import { policiesFor, policyBlocksEveryone, policyDenial } from './network-policies.ts';
import { noInternet } from './simulator-limits.ts';

export const DNS_SERVICE: ObjectRef = { apiVersion: 'v1', kind: 'Service', namespace: 'kube-system', name: 'kube-dns' };
const DNS_DEPLOYMENT: ObjectRef = { kind: 'Deployment', namespace: 'kube-system', name: 'coredns' };

/** Why cluster DNS resolves no Service names. */
export function clusterDnsProblem(context: Investigation): Finding | undefined {
  return context.once('cluster dns', () => {
    const service = context.objects.get<Service>(DNS_SERVICE);
    const config = context.objects.get<ConfigMap>({ kind: 'ConfigMap', namespace: 'kube-system', name: 'coredns' });
    // Other clusters may call their DNS Service something else, or use another domain.
    const isStandard = config !== undefined && context.cluster.provider !== 'context';
    if (!service) return isStandard ? context.missing(DNS_SERVICE) : undefined;
    return (
      startedWithoutApi(service, context) ??
      (isStandard && context.podsBehind(service).length === 0 ? context.missing(DNS_DEPLOYMENT) : undefined) ??
      noEndpoints(service, context) ??
      context.noteOnContext(policyBlocksEveryone(service, context)) ??
      (isStandard ? wrongZone(config) : undefined)
    );
  });
}

/** During an outage, a Pod's last known status explains nothing, because nobody can update it. */
function noEndpoints(service: Stored<Service>, context: Investigation): Finding | undefined {
  const found = faultOnly(endpointsProblem(service, context));
  if (found?.isNote) return undefined;
  if (!found || rootOf(found).state !== 'unknown') return found;
  return resultOf(apiDown(context), service, `${found.summary} It cannot get any without the API server.`) ?? found;
}

/** CoreDNS answers from its memory, so it outlasts an outage of the API server only until it restarts. */
function startedWithoutApi(service: Stored<Service>, context: Investigation): Finding | undefined {
  const diagnostics = context.cluster.capability('diagnostics');
  const unsynced = context
    .podsBehind(service)
    .filter((pod) => isReady(pod) && diagnostics?.isDnsUnsynced(`${pod.metadata.namespace}/${pod.metadata.name}`));
  return firstFinding(unsynced, (pod) =>
    resultOf(
      apiDown(context) ?? cutFromApiServer(pod.spec?.nodeName, context),
      pod,
      `CoreDNS in ${named(pod)} has restarted and lost its records. It cannot list the Services without the API server, so it answers SERVFAIL.`,
    ),
  );
}

function cutFromDns(node: string | undefined, context: Investigation): Finding | undefined {
  const service = context.objects.get<Service>(DNS_SERVICE);
  return firstFinding(service && context.podsBehind(service).filter(isReady), (pod) =>
    resultOf(cutBetween(node, pod.spec?.nodeName, context), pod, `Lookups from ${node} do not reach ${named(pod)}.`),
  );
}

function wrongZone(config: Stored<ConfigMap>): Finding | undefined {
  const plugins = [...(config.data?.['Corefile'] ?? '').matchAll(/^[ \t]*kubernetes\b([^{\n]*)/gm)];
  if (plugins.length === 0) return about(config, 'The Corefile in ConfigMap coredns has no kubernetes plugin.');
  const zones = plugins.flatMap(([, list = '']) => list.trim().split(/\s+/));
  if (zones.some((zone) => /^(cluster\.local)?\.?$/.test(zone))) return undefined;
  return about(
    config,
    `The Corefile in ConfigMap coredns serves the zone ${zones[0]}, but Pods look up names in cluster.local.`,
  );
}

export function policyBlocksDns(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  if (policiesFor(pod, 'egress', context).length === 0) return undefined;
  const service = context.objects.get<Service>(DNS_SERVICE);
  const server = service && context.podsBehind(service).find(isReady);
  if (!server || server === pod) return undefined;
  return policyDenial('egress', { from: pod, to: server, port: 53, protocol: 'UDP' }, context, 'cluster DNS');
}

/** Why a name does not resolve for a Pod, or for a client in the default namespace. */
export function nameUnresolved(
  host: string,
  pod: Stored<Pod> | undefined,
  context: Investigation,
  node = pod?.spec?.nodeName,
): Finding | undefined {
  if (/[:/]/.test(host)) return moreThanName(host, pod);
  const outside = pod && noInternet([host], pod, context);
  const resolver = pod && ownResolver(pod);
  // Any resolver can answer for the internet, so dnsPolicy is no cause there.
  if (resolver) return isOnInternet(host) ? outside : resolver;
  const problem =
    (pod && policyBlocksDns(pod, context)) ?? cutFromDns(node, context) ?? clusterDnsProblem(context) ?? outside;
  if (problem) return problem;
  const namespace = pod?.metadata.namespace ?? 'default';
  // `db-0.db` is a Pod's name in its subdomain, and no Service in a namespace.
  const isOfPod = context.activePods(namespace).some(({ spec }) => host === `${spec?.hostname}.${spec?.subdomain}`);
  const ref = serviceRefOf(isOfPod ? `${host}.${namespace}` : host, namespace);
  const service = context.objects.get<Service>(ref);
  if (service) return service.spec?.clusterIP === 'None' ? endpointsProblem(service, context) : addressAsAlias(service);
  const isClusterName = host.includes('.svc') || context.objects.get({ kind: 'Namespace', name: ref.namespace ?? '' });
  return isClusterName ? context.missing(ref) : undefined;
}

/** A URL, or a name with a port, given to a program that takes only a host. */
function moreThanName(text: string, pod: Stored<Pod> | undefined): Finding | undefined {
  const url = text.includes('://') ? text : `tcp://${text}`;
  const name = URL.canParse(url) && new URL(url).hostname;
  if (!pod || !name || isIP(text)) return undefined;
  return about(pod, `It looks up ${text} as a host name, and a name has no scheme, port or path. Use ${name} alone.`);
}

/** The API server accepts an IP address as an externalName, because digits are valid in a DNS name. */
export function addressAsAlias(service: Stored<Service>): Finding | undefined {
  const { type, externalName = '' } = service.spec ?? {};
  if (type !== 'ExternalName' || !isIP(externalName.replace(/\.$/, ''))) return undefined;
  return about(
    service,
    `The externalName of ${named(service)} is the IP address ${externalName}. DNS takes it for a name, which does not resolve. For an address, use a Service without a selector, and an EndpointSlice.`,
  );
}

function ownResolver(pod: Stored<Pod>): Finding | undefined {
  const { dnsPolicy, hostNetwork, dnsConfig } = pod.spec ?? {};
  if (dnsPolicy === 'None')
    return about(pod, `${named(pod)} has dnsPolicy: None and asks only ${listed(dnsConfig?.nameservers ?? [])}.`);
  if (dnsPolicy !== 'Default' && !(hostNetwork && dnsPolicy === 'ClusterFirst')) return undefined;
  const settings = `dnsPolicy: ${dnsPolicy}${hostNetwork ? ' and hostNetwork' : ''}`;
  return about(pod, `With ${settings}, ${named(pod)} uses its node's resolver, which knows no Services.`);
}
