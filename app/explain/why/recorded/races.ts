// The two races of a Pod's life: requests arrive before its port opens, or after it has closed.
import type { ContainerEvent } from '../../../cluster/node-history.ts';
import type { Container } from '../../../contracts/k8s/index.ts';
import { containersOf } from '../../objects/pods.ts';
import { nameOf } from '../../objects/workloads.ts';
import { actionOf } from '../causes/probes.ts';
import { about, type Finding } from '../finding.ts';
import type { Inquiry, PodRecord } from './history.ts';
import { momentsOf, seconds } from './moments.ts';

/** Working rules and proxies follow within this time, so a Pod that waited longer is not at fault. */
const ENOUGH_WAIT_MS = 5_000;
const WAIT = `waits ${seconds(ENOUGH_WAIT_MS)}`;

/** Where a request was sent. */
export interface Server {
  readonly record: PodRecord;
  readonly container: Container;
  readonly port: number;
}

/** The Pod counted as ready, and had never opened the port. */
export function readyTooEarly(server: Server, { history, sentAt }: Inquiry): Finding | undefined {
  const { record, container, port } = server;
  const { name, readinessProbe: probe } = container;
  const hadOpened = history
    .eventsOf(record, name)
    .some((event) => event.type === 'port-opened' && event.port === port && event.at < sentAt);
  if (hadOpened || record.serving.length === 0) return undefined;
  const reason = probe
    ? `the readiness probe of container ${name} (${actionOf(probe)}) passed while port ${port} was closed`
    : lacks(server, 'readiness probe');
  return about(record.pod, `New Pods of ${nameOf(record.workload)} got requests before they listened: ${reason}.`, {
    remedy: { topic: 'readiness', advice: `Give container ${name} a readiness probe that tests port ${port}.` },
    moments: () => momentsOf(history, record, 0, name),
  });
}

/** The Pod was being deleted, and closed its port or dropped a request. */
export function stoppedTooEarly(server: Server, wasConnected: boolean, { history }: Inquiry): Finding | undefined {
  const { record, container, port } = server;
  const { deletedAt } = record;
  const all = history.eventsOf(record, container.name);
  const events = all.slice(all.findLastIndex(({ type }) => type === 'stopping'));
  const [stopping] = events;
  const end = events.find((event) => event.type === 'port-closed' && event.port === port);
  if (deletedAt === undefined || stopping?.type !== 'stopping' || !end) return undefined;
  if (end.at - deletedAt >= ENOUGH_WAIT_MS) return undefined;
  const untilEnd = wasConnected ? events : events.slice(0, events.indexOf(end));
  const { reason, advice } = whyNoWait(server, untilEnd, stopping);
  const when = wasConnected ? 'in the middle of requests' : 'while requests were still sent to them';
  return about(record.pod, `Old Pods of ${nameOf(record.workload)} stopped ${when}: ${reason}.`, {
    remedy: { topic: 'shutdown', advice },
    moments: () => momentsOf(history, record, Math.min(deletedAt, stopping.at), container.name),
  });
}

/** @param events from the kubelet's decision to stop the container until it no longer served */
function whyNoWait(
  server: Server,
  events: readonly ContainerEvent[],
  { at, graceSeconds }: { at: number; graceSeconds: number },
): { reason: string; advice: string } {
  const { name, lifecycle } = server.container;
  const hook = `the preStop hook of container ${name}`;
  const grace = {
    reason: `their grace period of ${graceSeconds} s ran out`,
    advice: 'Set terminationGracePeriodSeconds to 30.',
  };
  const andGrace = graceSeconds * 1_000 < ENOUGH_WAIT_MS ? ` ${grace.advice}` : '';
  if (!lifecycle?.preStop) {
    const wasKilled = events.some((event) => event.type === 'signalled' && event.signal === 'SIGKILL');
    const advice = `Give container ${name} a preStop hook that ${WAIT}.${andGrace}`;
    return wasKilled ? grace : { reason: lacks(server, 'preStop hook'), advice };
  }
  const advice = `Change the hook so that it first ${WAIT}.${andGrace}`;
  const next = events.find(({ type }) => type === 'hook-ended' || type === 'hook-failed' || type === 'signalled');
  if (!next) return { reason: `port ${server.port} closed while ${hook} was still running`, advice };
  if (next.type === 'signalled') return grace;
  if (next.type !== 'hook-failed')
    return { reason: `${hook} was too short, and ended after ${seconds(next.at - at)}`, advice };
  return {
    reason: `${hook} failed (FailedPreStopHook): ${innermost(next.error)}`,
    advice: `Correct the hook, or use the action sleep, which needs no program in the image.${andGrace}`,
  };
}

/** Without what the kubelet and the runtime wrap around an error. */
function innermost(error: string): string {
  return error
    .replace(/, message: "[^]*$/, '')
    .replace(/^[^]*(failed - error:|container process:) /, '')
    .replace(/(: unknown)?[\s:.]*$/, '');
}

/** What a sidecar has does not help the container that serves. */
function lacks({ record, container, port }: Server, protection: string): string {
  const isAlone = containersOf(record.pod.spec).length === 1;
  return `${isAlone ? 'they have' : `container ${container.name}, which serves port ${port}, has`} no ${protection}`;
}
