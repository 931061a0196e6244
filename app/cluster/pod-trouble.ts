import type { ContainerStatus, Pod } from '../contracts/k8s/index.ts';
import type { ContainerChange } from '../contracts/trace/object-change.ts';

/** A container waits for these reasons on its normal way. */
const STARTING = new Set(['ContainerCreating', 'PodInitializing']);

const statusesOf = ({ status }: Pod): ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

const lastExitOf = (status: ContainerStatus | undefined) => status?.state?.terminated ?? status?.lastState?.terminated;

/** The first container that has ended, restarted or become stuck between two versions of a Pod. */
export function containerChange(before: Pod, after: Pod): ContainerChange | undefined {
  const earlier = statusesOf(before);
  for (const status of statusesOf(after)) {
    const { name, state, restartCount } = status;
    const previous = earlier.find((other) => other.name === name);
    const spec = after.spec?.containers.find((container) => container.name === name);
    const change: ContainerChange = { name, image: spec?.image ?? status.image };
    const exit = lastExitOf(status);
    const mustKeepRunning = spec !== undefined && after.spec?.restartPolicy === 'Always';
    if (exit && exit.containerID !== lastExitOf(previous)?.containerID && (exit.exitCode !== 0 || mustKeepRunning))
      change.exit = { code: exit.exitCode, reason: exit.reason };
    if (previous && restartCount > previous.restartCount) change.restarted = true;
    const { reason, message = '' } = state?.waiting ?? {};
    if (reason && reason !== previous?.state?.waiting?.reason && !STARTING.has(reason))
      change.waiting = { reason, message };
    if (change.exit ?? change.restarted ?? change.waiting) return change;
  }
  return undefined;
}

/** The scheduler's message, while it finds no node for the Pod. */
export function unschedulableMessage(pod: Pod | undefined): string | undefined {
  const condition = pod?.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.reason === 'Unschedulable' ? condition.message : undefined;
}
