// A Service without a ready Pod, and a container that fails. Each can be the cause of the other.
import type { Container, Service, Stored } from '../../../contracts/k8s/index.ts';
import { containersOf, containerStatusesOf } from '../../objects/pods.ts';
import { nameOf } from '../../objects/workloads.ts';
import { activityOf } from '../causes/activity-of.ts';
import { crashCause } from '../causes/crashes.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { DNS_SERVICE } from '../causes/dns.ts';
import { actionOf, failingProbe } from '../causes/probes.ts';
import { about, firstFinding, type Finding, type Moment } from '../finding.ts';
import { selects, servedAt, type Inquiry, type PodRecord } from './history.ts';
import { failedProbeOf, momentsOf, readinessMoments } from './moments.ts';
import { overloaded } from './overload.ts';
import { lastPodRemoved } from './removal.ts';

/** Rules and proxies follow a Pod's readiness about this much later. */
const LAG_MS = 2_000;

/** Why a Service had no ready Pod when a request was sent. Undefined if it had one, or never had any. */
export function outageOf(service: Stored<Service> | undefined, inquiry: Inquiry): Finding | undefined {
  if (!service) return undefined;
  const { context, history, sentAt } = inquiry;
  return context.once(`outage ${service.metadata.uid}`, () => {
    const records = history.podsBehind(service);
    const loss = records
      .flatMap((record) => record.serving.map(({ until }) => ({ record, at: until })))
      .filter(({ at }) => at !== Infinity && !records.some((other) => servedAt(other, at)))
      .sort((a, b) => b.at - a.at)[0];
    if (!loss || (recoveryAfter(loss.at, records)[0]?.at ?? Infinity) < sentAt - LAG_MS) return undefined;
    const cause = lastPodRemoved(loss.record, inquiry) ?? turnedUnready(loss.record, inquiry);
    const moments = (): Moment[] => [
      ...momentsOf(history, loss.record, loss.at),
      ...recoveryAfter(loss.at, history.podsBehind(service)),
    ];
    return cause && { moments, ...cause };
  });
}

/** The first Pod that became ready again, if one has. */
function recoveryAfter(lostAt: number, records: readonly PodRecord[]): Moment[] {
  const starts = records.flatMap((record) => readinessMoments(record).filter(({ at }) => servedAt(record, at)));
  return starts
    .filter(({ at }) => at > lostAt)
    .sort((a, b) => a.at - b.at)
    .slice(0, 1);
}

/** Why a name had no address: cluster DNS had no Pod, or the headless Service of that name had none. */
export function lookupFailed(host: string, namespace: string | undefined, inquiry: Inquiry): Finding | undefined {
  const { objects } = inquiry.context;
  const because = outageOf(objects.get<Service>(DNS_SERVICE), inquiry);
  if (because) return { summary: 'Cluster DNS was down, so names did not resolve.', because };
  // `db-0.db` names a Pod of Service db in the client's namespace.
  const meanings = [host, host.replace(/^[^.]*\./, '')].map((name) => serviceRefOf(name, namespace));
  const headless = meanings.map((ref) => objects.get<Service>(ref)).find((one) => one?.spec?.clusterIP === 'None');
  return outageOf(headless, inquiry);
}

/** A call of this container failed, to something that was down at the time. */
export function dependencyDown({ pod }: PodRecord, container: Container, inquiry: Inquiry): Finding | undefined {
  const { context, history } = inquiry;
  const runs = activityOf(pod, container, context);
  const addresses = runs.flatMap(({ failedConnections }) => failedConnections.map((one) => one.split(':')[0]!));
  const pods = addresses.flatMap((address) => history.podAt(address)?.pod ?? []);
  const called = context.objects
    .list<Service>('Service')
    .filter(
      (service) => addresses.includes(service.spec?.clusterIP ?? '') || pods.some((one) => selects(service, one)),
    );
  const names = runs.flatMap(({ failedLookups }) => failedLookups);
  return (
    firstFinding(names, (name) => lookupFailed(name, pod.metadata.namespace, inquiry)) ??
    firstFinding(called, (service) => outageOf(service, inquiry))
  );
}

function turnedUnready(record: PodRecord, inquiry: Inquiry): Finding | undefined {
  const { pod, workload } = record;
  const unready = containerStatusesOf(pod).flatMap(({ name, ready }) => (ready ? [] : name));
  const containers = containersOf(pod.spec).filter(({ name }) => unready.includes(name));
  return firstFinding(containers, (container) => {
    const restart = restarted(record, container, inquiry);
    const probe = failingProbe(pod, container, 'readiness', inquiry.context);
    if (restart || !probe) return restart;
    const summary = `All Pods of ${nameOf(workload)} failed their readiness probe.`;
    const dependency = dependencyDown(record, container, inquiry);
    const overload = dependency ? undefined : overloaded(record, container, inquiry);
    return overload ?? about(pod, summary, { remedy: { topic: 'readiness' }, because: dependency ?? probe });
  });
}

/** The container ended while its Pod stayed, and had not recovered when the request was sent. */
export function restarted(record: PodRecord, container: Container, inquiry: Inquiry): Finding | undefined {
  const { context, history, sentAt } = inquiry;
  const { pod, workload, deletedAt = Infinity } = record;
  const { name } = container;
  const events = history.eventsOf(record, name).filter(({ at }) => at < deletedAt);
  const end = events.findLast(({ type }) => type === 'exited' || type === 'stopping');
  if (!end) return undefined;
  const hasReopened = events.some(({ type, at }) => type === 'port-opened' && at > end.at && at < sentAt);
  if (hasReopened && record.serving.some(({ until }) => until > end.at + LAG_MS)) return undefined;

  const stopping = events
    .slice(0, events.indexOf(end) + 1)
    .findLast(({ type }) => type === 'stopping' || type === 'started');
  const moments = (): Moment[] => momentsOf(history, record, (stopping?.type === 'stopping' ? stopping : end).at, name);
  const dependency = dependencyDown(record, container, inquiry);
  if (stopping?.type !== 'stopping') {
    const status = containerStatusesOf(pod).find((one) => one.name === name);
    const because = dependency ?? (status && crashCause(pod, container, status, context));
    return about(pod, `Container ${name} of ${nameOf(workload)} ended while it was needed.`, { because, moments });
  }
  const type = failedProbeOf(stopping);
  if (!type) return undefined;
  const probe = `The ${type} probe of ${nameOf(workload)} (${actionOf(container[`${type}Probe`] ?? {})})`;
  return about(pod, `${probe} failed, so the kubelet restarted container ${name} while it was needed.`, {
    because: dependency ?? overloaded(record, container, inquiry) ?? failingProbe(pod, container, type, context),
    remedy: { topic: 'liveness' },
    moments,
  });
}
