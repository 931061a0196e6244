import type { Pod, PodDisruptionBudget, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { matchesSelector } from '../../objects/selectors.ts';
import { runningWorkers } from '../../traffic/entry.ts';
import { listed, named } from '../../why/words.ts';
import { explained } from '../causes.ts';
import { Refused, type Trial } from '../trial.ts';
import type { Ending, Scenario } from './scenario.ts';

/** models kubectl/pkg/drain: evictPods */
const RETRY_MS = 5_000;

export const drain: Scenario = {
  title: 'A node is drained',
  places: ({ app }) => app.nodes,
  async play(trial, node) {
    const blocked = await drainNode(trial, node);
    if (blocked) return blocked;
    const summary = (await trial.until(() => trial.isSettled))
      ? `Pods moved off ${node} while others kept serving.`
      : `Other Pods kept serving, although not every Pod of ${node} found a new place.`;
    return { verdict: 'survived', summary };
  },
};

export const upgrade: Scenario = {
  title: 'All nodes are drained in turn',
  isOptional: true,
  async play(trial) {
    const workers = runningWorkers(trial.state.context).filter(({ spec }) => !spec?.unschedulable);
    for (const worker of workers) {
      const blocked = await drainNode(trial, worker.metadata.name);
      if (blocked) return blocked;
      await trial.patch(refOf(worker), { spec: { unschedulable: false } });
    }
    await trial.until(() => trial.isSettled);
    return { verdict: 'survived', summary: 'A ready Pod remained while each worker was drained.' };
  },
};

/** As `kubectl drain --ignore-daemonsets --delete-emptydir-data --force`. @returns the ending of one that is blocked */
async function drainNode(trial: Trial, node: string): Promise<Ending | undefined> {
  const { objects } = trial.state.context;
  await trial.patch({ kind: 'Node', name: node }, { spec: { unschedulable: true } });
  trial.victims.add(node);
  trial.announce(`drain ${node}`, `Node ${node} is cordoned, and its Pods are evicted.`);
  const evictable = objects
    .list<Pod>('Pod')
    .filter(({ spec }) => spec?.nodeName === node)
    .filter(({ metadata }) => !metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node'));
  const uids = new Set(evictable.map(({ metadata }) => metadata.uid));
  const remaining = (): Stored<Pod>[] => objects.list<Pod>('Pod').filter(({ metadata }) => uids.has(metadata.uid));
  const refusals = new Map<string, string | undefined>();
  let retryAt = trial.now;
  const isDrained = await trial.until(async () => {
    if (trial.now >= retryAt) {
      retryAt += RETRY_MS;
      for (const pod of remaining())
        if (!pod.metadata.deletionTimestamp) refusals.set(pod.metadata.uid, await refusalToEvict(trial, pod));
    }
    return remaining().length === 0;
  });
  if (isDrained) return undefined;
  const pod = remaining().find(({ metadata }) => !metadata.deletionTimestamp) ?? remaining()[0]!;
  return {
    verdict: 'failed',
    headline: 'blocked',
    summary: `The drain of ${node} did not finish. ${whyKept(trial, pod, refusals.get(pod.metadata.uid))}`,
    cure: 'budget',
  };
}

async function refusalToEvict(trial: Trial, pod: Stored<Pod>): Promise<string | undefined> {
  try {
    await trial.evict(refOf(pod));
    return undefined;
  } catch (error) {
    if (error instanceof Refused) return error.message;
    throw error;
  }
}

/** @param refusal the API server's last answer to its eviction */
function whyKept(trial: Trial, pod: Stored<Pod>, refusal: string | undefined): string {
  const context = trial.investigate();
  if (!refusal) return explained(context.diagnose(pod), trial);
  const budgets = context.objects
    .list<PodDisruptionBudget>('PodDisruptionBudget', pod.metadata.namespace)
    .filter(({ spec }) => spec?.selector && matchesSelector(pod.metadata.labels, spec.selector));
  const exhausted = refusal.includes('would violate') && budgets[0] && context.suspect(budgets[0]);
  if (exhausted) return explained(exhausted, trial);
  const names =
    budgets.length > 1 ? `, which the budgets ${listed(budgets.map(({ metadata }) => metadata.name))} select` : '';
  return `The API server refused to evict ${named(pod)}${names}: ${refusal}`;
}
