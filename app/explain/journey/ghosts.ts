import type { Ghost, JourneyStage } from '../../contracts/explain/journey.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { API_SERVER } from './hop-draft.ts';
import { actorOf, counted, nameOf, nodeOf } from './words.ts';
import type { PartView } from '../../contracts/ipc/map.ts';
import { healthIn } from '../../shared/component-health.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import { downWord } from '../../shared/diagram/parts.ts';

const STEPS = {
  reconcile: { stage: 'reconcile', task: 'act on' },
  schedule: { stage: 'schedule', task: 'find a node for' },
  start: { stage: 'run', task: 'start' },
  ready: { stage: 'run', task: 'confirm the readiness of' },
  stop: { stage: 'stop', task: 'stop' },
  finalize: { stage: 'reconcile', task: '' },
  select: { stage: 'network', task: '' },
  route: { stage: 'network', task: 'write the rules for' },
  heartbeat: { stage: 'reconcile', task: 'notice the missing heartbeats of' },
  evict: { stage: 'reconcile', task: 'evict, when their tolerations expire, the Pods on' },
} as const satisfies Record<string, { stage: JourneyStage; task: string }>;

export type WaitStep = keyof typeof STEPS;
export const WAIT_STEPS = Object.keys(STEPS) as [WaitStep, ...WaitStep[]];

/** What has to happen to an object next, and who has to do it. */
export interface Wait {
  readonly step: WaitStep;
  readonly component: string;
  readonly object: ObjectRef;
}

/** What is known of the components that a journey waits for. */
export interface Availability {
  readonly isStopped: (component: string) => boolean;
  readonly parts: readonly PartView[];
  /** A Pod can name a node that does not exist. */
  readonly isMissing: (component: string) => boolean;
}

/** The hops that a journey still waits for, folded like the ones that happened. */
export function ghostsOf(waits: readonly Wait[], { isStopped, parts, isMissing }: Availability): Ghost[] {
  const blockerOf = (wait: Wait): string | undefined =>
    isMissing(wait.component) ? wait.component : dependenciesOf(wait).find(isStopped);
  return [...groupBy(waits, (wait) => `${wait.step} ${wait.object.kind} ${blockerOf(wait)}`).values()]
    .sort((a, b) => WAIT_STEPS.indexOf(a[0]!.step) - WAIT_STEPS.indexOf(b[0]!.step))
    .map((group) => ghostOf(group, blockerOf(group[0]!), isMissing(group[0]!.component), parts));
}

/** A controller is drawn as its manager. */
function boxOf(component: string): string {
  return component.replace(/-manager\/.*/, '-manager');
}

function dependenciesOf({ step, component }: Wait): string[] {
  if (step === 'select') return ['kube-controller-manager', 'kube-controller-manager/endpointslice'];
  const runtime = component.startsWith('kubelet/') ? [`container-runtime/${nodeOf(component)}`] : [];
  return [boxOf(component), component, ...runtime, API_SERVER, 'etcd'];
}

function stalled(step: WaitStep, objects: string): string {
  // "Nothing can stop 2 Pods" would read as praise.
  if (step === 'stop') return `${objects} cannot be stopped until it runs again`;
  return `nothing can ${STEPS[step].task || 'remove'} ${objects}`;
}

function ghostOf(
  waits: readonly Wait[],
  blocker: string | undefined,
  isNodeMissing: boolean,
  parts: Availability['parts'],
): Ghost {
  const { step, component, object } = waits[0]!;
  const { stage, task } = STEPS[step];
  const objects = waits.length === 1 ? `${object.kind} ${object.name}` : counted(waits.length, object.kind);
  const awaited = blocker ?? component;
  const from = awaited.startsWith('container-runtime/') ? component : API_SERVER;
  const ghost = { stage, component: awaited, from, to: boxOf(awaited), object };
  if (isNodeMissing) {
    const summary = `No node is named ${nodeOf(component)}, so no kubelet will ${task} ${objects}.`;
    return { ...ghost, state: 'blocked', summary, stall: summary };
  }
  if (blocker && step !== 'select') {
    // Members that run may still have no quorum.
    const state = blocker === 'etcd' ? 'unavailable' : downWord(healthIn(parts, blocker));
    const stall = `${actorOf(blocker)} is ${state}, so ${stalled(step, objects)}.`;
    return { ...ghost, state: 'blocked', summary: `Waiting for ${nameOf(blocker)}, which is ${state}.`, stall };
  }
  if (step === 'select') {
    const condition = blocker ? ` and ${nameOf(blocker)} runs again` : '';
    const summary = `kube-proxy will route traffic to ${objects} once a Service selects ${waits.length === 1 ? 'it' : 'them'}${condition}.`;
    return { ...ghost, state: 'optional', summary };
  }
  if (step === 'finalize') {
    const stall = `A finalizer holds ${objects}, so the deletion waits.`;
    return { ...ghost, state: 'waiting', summary: `Waiting for the finalizers of ${objects} to be removed.`, stall };
  }
  const who = waits.every((wait) => wait.component === component) ? nameOf(component) : 'the kubelets';
  return { ...ghost, state: 'waiting', summary: `Waiting for ${who} to ${task} ${objects}.` };
}
