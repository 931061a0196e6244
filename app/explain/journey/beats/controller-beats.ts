// A controller compares what is wanted with what is there, and acts.
import { waited } from '../../../shared/elapsed.ts';
import { counted, nameOf } from '../words.ts';
import { isRollingOut, isSame } from './fact-list.ts';
import type { FoldedFact } from './fact.ts';
import {
  agree,
  amount,
  capitalized,
  isByOperator,
  named,
  objectsOf,
  quoting,
  type Teller,
  type Wording,
} from './phrases.ts';

const SWAPS = ['First swap', 'Second swap', 'Third swap'];

function versionOf(story: readonly FoldedFact[]): string {
  return story.findLast(({ rollout }) => rollout)?.image ?? 'the new Pod template';
}

const newPodsAreReady = (count: number): string => (count === 1 ? 'A new Pod is ready' : 'More new Pods are ready');

/** "wants 3 Pods and has 2", unless the beat folds more decisions than the one that counted them. */
function gapOf({ grounds, count }: FoldedFact): string | undefined {
  if (!grounds?.gap) return undefined;
  const { wanted, actual } = grounds.gap;
  const has = count <= Math.abs(wanted - actual) ? actual : `too ${actual < wanted ? 'few' : 'many'}`;
  return `${named(grounds.gap)} wants ${counted(wanted, 'Pod')} and has ${has}`;
}

/** For an action without a recorded reason, as on a real cluster. */
function withoutReason(fact: FoldedFact, verb: string): string {
  const { subject, object, component } = fact;
  const isByOwner = !isSame(subject, object) && /\/(replicaset|statefulset|daemonset|job)\b/.test(component);
  if (isByOperator(fact))
    return `The operator of ${named(subject)}, in ${nameOf(component)}, ${verb} ${objectsOf(fact)}.`;
  if (!isByOwner) return `In response, ${nameOf(component)} ${verb} ${objectsOf(fact)}.`;
  const lack = fact.type === 'created' ? 'too few Pods' : 'Pods that it no longer wants';
  return `${named(subject)} has ${lack}, so Kubernetes ${verb} ${amount(fact.count)}.`;
}

export const created: Teller = (fact, story) => {
  const { subject, object, count, grounds, afterReady, isRepeated } = fact;
  const isPod = object?.kind === 'Pod';
  if (isPod && isRollingOut(story)) {
    const pods = count === 1 ? 'one Pod' : `${count} Pods`;
    const summary = `${named(subject)} wants ${versionOf(story)}, so Kubernetes creates ${pods} with it.`;
    return { title: agree(fact, 'A new Pod', 'New Pods'), summary };
  }
  if (isRepeated) {
    const summary = `This repeats, and Kubernetes creates ${counted(count, `more ${object?.kind}`)} for ${named(subject)}.`;
    return { title: 'And so on', summary };
  }
  const gap = gapOf(fact);
  // A quota can allow fewer than are missing.
  const missing = Math.max(count, grounds?.gap ? grounds.gap.wanted - grounds.gap.actual : 0);
  const title = isPod ? `${capitalized(amount(missing))} ${missing > 1 ? 'are' : 'is'} missing` : `New ${object?.kind}`;
  if (gap) return { title, summary: `${gap}, so Kubernetes creates ${amount(count)}.`, isBefore: true };
  if (isPod && afterReady && subject?.kind === 'StatefulSet')
    return { title: 'The next Pod', summary: `The Pod before it is ready, so Kubernetes creates ${objectsOf(fact)}.` };
  if (!grounds) return { title, summary: withoutReason(fact, 'creates'), isBefore: true };
  const summary = `${grounds.plain}, so Kubernetes creates ${objectsOf(fact)}.`;
  return { title, summary, cause: grounds.object, isBefore: true };
};

function swap(fact: FoldedFact, story: readonly FoldedFact[]): Wording {
  const { subject, count, afterReady, isRepeated } = fact;
  const oldPods = count === 1 ? 'one old Pod' : `${count} old Pods`;
  const earlierSwaps = story.filter((other) => other.type === 'deleted' && other.afterReady).length;
  const title = isRepeated ? 'More swaps' : (SWAPS[earlierSwaps] ?? 'Next swap');
  if (isRepeated) return { title, summary: `As more new Pods become ready, ${count} more old Pods may go.` };
  if (afterReady) return { title, summary: `${newPodsAreReady(afterReady)}, so ${oldPods} may go.` };
  const summary = `${named(subject)} wants ${versionOf(story)}, so Kubernetes stops ${amount(count)} of its other Pods.`;
  return { title: agree(fact, 'An old Pod stops', 'Old Pods stop'), summary };
}

export const deleted: Teller = (fact, story) => {
  const { object, count, grounds, component } = fact;
  const isPod = object?.kind === 'Pod';
  if (isPod && isRollingOut(story)) return swap(fact, story);
  const gap = gapOf(fact);
  if (gap) {
    const summary = `${gap}, so Kubernetes stops ${amount(count)}.`;
    return { title: `${capitalized(amount(count))} too many`, summary, isBefore: true };
  }
  if (component === 'kube-scheduler') {
    const summary = `A Pod of higher priority needs the room, so Kubernetes stops ${objectsOf(fact)}.`;
    return { title: 'Preempted', summary, cause: component };
  }
  if (object?.kind === 'Node' && component.startsWith('cloud-controller-manager')) {
    const summary = `The machine has been deleted at the cloud provider, so Kubernetes deletes ${objectsOf(fact)}.`;
    return { title: 'The machine is gone', summary, cause: component };
  }
  if (!grounds) return { title: 'Deleted', summary: withoutReason(fact, 'deletes') };
  if (grounds.waitedMs === undefined)
    return { title: 'Deleted', summary: `${grounds.plain}, so Kubernetes deletes ${objectsOf(fact)}.` };
  return {
    title: grounds.waitedMs > 0 ? `Evicted after ${waited(grounds.waitedMs)}` : 'Evicted',
    summary: `${grounds.plain}, so Kubernetes evicts ${objectsOf(fact)}.`,
    cause: fact.node ? { kind: 'Node', name: fact.node } : undefined,
  };
};

export const scaled: Teller = ({ object, grounds, component, from = 0, to = 0 }) => {
  const action = `${named(object)} from ${from} to ${counted(to, 'Pod')}`;
  return {
    title: `Scaled ${to > from ? 'up' : 'down'} to ${to}`,
    summary: grounds
      ? `${grounds.plain}, so it scales ${action}.`
      : `In response, ${nameOf(component)} scales ${action}.`,
    cause: grounds?.object ?? component,
  };
};

export const settled: Teller = ({ subject, to = 0 }, story) => ({
  title: 'Done',
  summary: `${named(subject)} has ${to} of ${to} Pods ready with ${versionOf(story)}, so the rollout is done.`,
});

/** Why a rollout does not go on. @param story all facts about the workload */
export function pause(obstacle: string, story: readonly FoldedFact[]): Wording {
  const { subject, rollout } = story.findLast((fact) => fact.rollout)!;
  const effect = rollout === 'recreate' ? 'it cannot finish' : 'no more old Pods may go';
  return {
    title: 'Rollout pauses',
    summary: `The rollout of ${named(subject)} pauses: ${obstacle}, so ${effect}.`,
    failed: true,
  };
}

export const complete: Teller = ({ subject }) => ({
  title: 'Complete',
  summary: `Enough Pods have succeeded, so ${named(subject)} is complete.`,
});

export const gaveUp: Teller = ({ subject, message }) => ({
  title: subject?.kind === 'Job' ? 'The Job failed' : 'No progress',
  summary: `Kubernetes marks ${named(subject)} as ${subject?.kind === 'Job' ? 'failed' : 'stuck'}${quoting(message)}`,
});
