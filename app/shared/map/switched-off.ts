// In a chapter with `switches`, the learner turns the components on and off. One that is off is then no failure, and
// neither is what waits for it.
import type { JourneyView } from '../../contracts/explain/journey.ts';
import type { PartView } from '../../contracts/ipc/map.ts';
import { COMPONENT_NAMES } from '../../contracts/lab/view.ts';
import { kindOf, nodeOfAgent } from '../diagram/parts.ts';
import type { MapState } from './input.ts';
import type { Item, TextRun } from './item.ts';
import type { Remark } from './overlays/overlay.ts';
import { healthIn, healthOf } from '../component-health.ts';

const HOW_TO_SWITCH = 'A grey component is off. Click its switch, then press Enter in the terminal.';
const API_EXITS = 'kube-apiserver cannot run without etcd. It starts as soon as you switch etcd on.';
const KUBELET_RESTARTS = 'The kubelet has exited, and is restarted every few seconds.';
const KUBELET_EXITS =
  'The kubelet exits, because the container runtime is off. It is restarted every few seconds until that is on.';

/** Its switch is off. A crash and a power cut stay failures. */
export const isSwitchedOff = (part: PartView): boolean => healthOf(part) === 'stopped';

/** A kubelet that was switched on before its runtime. It exits, and is restarted until that answers. */
export const awaitsRuntime = (part: PartView): boolean =>
  kindOf(part.id) === 'kubelet' && healthOf(part) === 'crashing';

/** An API server that is switched on while etcd is off. It exits, and is restarted until that answers. */
export const awaitsEtcd = (part: PartView, parts: readonly PartView[]): boolean =>
  part.id === 'kube-apiserver' && healthOf(part) === 'crashing' && healthIn(parts, 'etcd') === 'stopped';

/** What stands under the map about the switches. */
export function switchRemark({ switches, cluster }: Pick<MapState, 'switches' | 'cluster'>): Remark | undefined {
  if (!switches) return undefined;
  const { parts } = cluster;
  const early = parts.find(awaitsRuntime);
  if (early) {
    const lacksRuntime = parts.some(
      (part) => part.id === `container-runtime/${nodeOfAgent(early.id)}` && !part.running,
    );
    return { text: lacksRuntime ? KUBELET_EXITS : KUBELET_RESTARTS, weight: 'request' };
  }
  if (parts.some((part) => awaitsEtcd(part, parts))) return { text: API_EXITS, weight: 'request' };
  return parts.some(isSwitchedOff) ? { text: HOW_TO_SWITCH, weight: 'hint' } : undefined;
}

/** Whether the map waits calmly for the next switch. */
export const awaitsSwitch = ({ switches, cluster }: Pick<MapState, 'switches' | 'cluster'>): boolean =>
  switches === true && cluster.parts.some(isSwitchedOff);

/** A component of the nodes counts once it runs on all of them. */
export function switchedOnText(parts: readonly PartView[]): string {
  const kinds = COMPONENT_NAMES.filter((kind) => parts.some(({ id }) => kindOf(id) === kind));
  const on = kinds.filter((kind) => parts.every(({ id, running }) => running || kindOf(id) !== kind));
  return `${on.length} of ${kinds.length} components on`;
}

/** Leaves out the heartbeats of kubelets that are off, and the diagnoses of what waits for a switch. */
export function withoutAlarms(state: MapState): MapState {
  if (!state.switches) return state;
  const countdowns = state.timers?.countdowns.filter(({ end }) => end !== 'not-ready') ?? [];
  return {
    ...state,
    timers: state.timers && { ...state.timers, heartbeats: [], countdowns },
    ...(awaitsSwitch(state) && { marks: undefined, flags: undefined }),
  };
}

/** A journey tells what the components did. What they left undone, and a Service's endpoints, are not their work. */
export function workOnly(journey: JourneyView): JourneyView {
  const blocked = journey.ghosts.filter(({ state }) => state === 'blocked');
  return {
    ...journey,
    ghosts: journey.ghosts.filter((ghost) => !blocked.includes(ghost)),
    beats: journey.beats
      .filter(({ summary }) => !blocked.some(({ stall }) => stall === summary))
      .filter(({ cause }) => typeof cause === 'string' || cause.kind !== 'Service'),
  };
}

/** What only waits is drawn in grey. A Pod keeps its hollow look, and a failure its red. */
export function calmed(item: Item): Item {
  const calmText = (run: TextRun): TextRun =>
    run.tone === 'warn' || run.tone === 'pending' ? { ...run, tone: 'muted' } : run;
  return {
    ...item,
    state: item.state === 'waiting' && item.shape === 'card' ? undefined : item.state,
    ...(item.texts && { texts: item.texts.map(calmText) }),
  };
}
