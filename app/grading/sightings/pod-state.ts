import type { Pod } from '../../contracts/k8s/index.ts';

export const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false;

/** The reasons of a container that is on its way. */
export const STARTING = ['ContainerCreating', 'PodInitializing'];

/** The scheduler's own count of its reasons, without what it says about preemption. */
function schedulerReport({ status }: Pod): string {
  const { message = '' } = status?.conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
  const [, reasons] = /nodes are available: (.*?)\.(?: |$)/.exec(message) ?? [];
  return reasons ? `. The scheduler reports: ${reasons.replaceAll('`', "'")}` : '';
}

/** What follows "Pod `web`" in a sentence, in the words that `kubectl get pods` prints. */
export function podState(pod: Pod): string {
  const { metadata, spec, status } = pod;
  if (metadata?.deletionTimestamp) return 'is terminating';
  if (isReady(pod)) return 'is running and ready';
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return `has ended (${status.phase})`;
  if (spec && !spec.nodeName) return `is Pending, and has no node${schedulerReport(pod)}`;
  const containers = status?.containerStatuses ?? [];
  const init = status?.initContainerStatuses?.find(({ ready }) => !ready);
  const { state } = init ?? containers.find((one) => !one.state?.running) ?? {};
  const reason = state?.waiting?.reason ?? state?.terminated?.reason;
  if (reason && !STARTING.includes(reason)) return `is not ready (${init ? 'Init:' : ''}${reason})`;
  if (init && state?.running) return `waits for its init container \`${init.name}\``;
  if (containers.length > 0 && !state) return 'is running, but not ready';
  return `has not started (${reason ?? status?.phase ?? 'Pending'})`;
}

/** During a rollout, the Pods of the newest template are the ones that show what the learner has written. */
export function ofNewestTemplate<T>(items: readonly T[], podOf: (item: T) => Pod): T[] {
  const createdAt = (item: T): string => podOf(item).metadata?.creationTimestamp ?? '';
  const hashOf = (item: T): string | undefined => podOf(item).metadata?.labels?.['pod-template-hash'];
  const [newest] = items.toSorted((a, b) => createdAt(b).localeCompare(createdAt(a)));
  return items.filter((item) => hashOf(item) === hashOf(newest!));
}
