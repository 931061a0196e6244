import type { Health } from '../../../app/contracts/explain/health.ts';
import type { ContainerInside, PodInside, VolumeInside } from '../../../app/contracts/explain/inside.ts';
import type { ContainerView, PodView } from '../../../app/contracts/ipc/map.ts';
import { waited } from '../../../app/shared/elapsed.ts';

export interface DrawnContainer extends ContainerView, ContainerInside {
  readonly health: Health;
  readonly status: string;
  /** `starts 1st, stops 2nd`. Empty where all start and stop together. */
  readonly order: string;
}

const STARTING = new Set([undefined, 'ContainerCreating', 'PodInitializing']);
const POWERED_OFF = { state: 'terminated', health: 'failed', status: 'node is powered off' } as const;
const ordinal = (turn: number): string => ['1st', '2nd', '3rd'][turn - 1] ?? `${turn}th`;

/** In the order of their start. App containers stop first and together, then the sidecars in reverse. */
export function drawnContainers(pod: Pick<PodView, 'containers' | 'helpers'>, inside: PodInside): DrawnContainer[] {
  const views = [...pod.containers, ...(pod.helpers ?? [])];
  const early = views.filter(({ role }) => role === 'init' || role === 'sidecar');
  const sidecars = views.filter(({ role }) => role === 'sidecar').reverse();

  function orderOf(view: ContainerView): string {
    if (early.length === 0 || view.role === 'debug') return '';
    const starts = `starts ${ordinal((view.role ? early.indexOf(view) : early.length) + 1)}`;
    if (view.role === 'init') return `${starts}, then exits`;
    return sidecars.length > 0 ? `${starts}, stops ${ordinal(view.role ? sidecars.indexOf(view) + 2 : 1)}` : starts;
  }

  return inside.containers.flatMap((container) => {
    const view = views.find(({ name }) => name === container.name);
    if (!view) return [];
    const state = inside.isNodeOff && view.state !== 'terminated' ? POWERED_OFF : stateOf(view, container, inside.at);
    return [{ ...view, ...container, ...state, order: orderOf(view) }];
  });
}

/** In the order of their containers, and the token only if it is alone, so that few wires cross. */
export function drawnVolumes({ volumes, containers }: PodInside): VolumeInside[] {
  const column = ({ mounts }: VolumeInside): number =>
    containers.findIndex(({ name }) => name === mounts[0]?.container);
  return volumes.filter(({ isToken }) => !isToken || volumes.length === 1).sort((a, b) => column(a) - column(b));
}

function stateOf(
  view: ContainerView,
  { exitCode, kubelet }: ContainerInside,
  now: number,
): Pick<DrawnContainer, 'health' | 'status'> {
  const { state, ready, role, reason } = view;
  if (state === 'running')
    return ready || role === 'init' || role === 'debug'
      ? { health: 'ready', status: 'running' }
      : { health: 'waiting', status: 'running, not ready' };
  const next = kubelet?.nextStartAt ?? kubelet?.nextPullAt ?? 0;
  const retry = next > now ? `, next try in ${waited(next - now)}` : '';
  if (state === 'terminated')
    return exitCode
      ? { health: 'failed', status: `${reason ?? 'Error'}, exit code ${exitCode}${retry}` }
      : { health: 'done', status: `${reason ?? 'Completed'}${retry}` };
  return { health: STARTING.has(reason) ? 'waiting' : 'failed', status: `${reason ?? 'not started'}${retry}` };
}

export function podSentence(
  pod: PodView,
  { graceSeconds, isNodeOff }: PodInside,
  containers: readonly DrawnContainer[],
  isNodeReady: boolean,
): string {
  if (!pod.node) return 'The Pod has no node yet, so it has no address and no processes.';
  if (isNodeOff) return `${pod.node} is powered off, so nothing runs. The Pod's stored status is ${pod.status}.`;
  if (!isNodeReady) return `${pod.node} does not report, so the containers' states are the last that it sent.`;
  const hook = containers.some(({ hasPreStop }) => hasPreStop) ? 'the preStop hook, then ' : '';
  const shutdown = `${hook}SIGTERM, and SIGKILL after ${graceSeconds} s.`;
  if (pod.deleting) return `The Pod is shutting down: ${shutdown}`;
  const init = containers.find(({ role, health }) => role === 'init' && health !== 'done');
  if (init) return `The next container starts once init container ${init.name} has exited successfully.`;
  if (containers.every(({ state }) => state !== 'running'))
    return `No container of this Pod runs now. Its status is ${pod.status}.`;
  return `It runs on ${pod.node}. At shutdown: ${shutdown}`;
}
