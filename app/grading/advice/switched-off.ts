// What a failed check needs, and is not running.
import type { Pod } from '../../contracts/k8s/index.ts';
import type { Check } from '../../contracts/lab/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import type { CheckContext, CheckResult } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';
import { isSwitchedOff } from '../faults/switch-back-on.ts';
import { needsOf, type Needs } from './check-needs.ts';

export type Outage = 'etcd' | 'kube-apiserver';

interface Reach {
  readonly needs: Needs;
  /** The Pods that it read, or else all outside the system's namespaces. */
  readonly pods: readonly Pod[];
}

const isOnNode = ({ needs, pods }: Reach, node: string): boolean =>
  needs.names.has(node) || (needs.pods && pods.some(({ spec }) => spec?.nodeName === node));

/** By the first part of an id such as `kubelet/worker-1`: when a check needs it, and what to say. */
const PARTS: Readonly<Record<string, readonly [(reach: Reach, node: string) => boolean, (node: string) => string]>> = {
  node: [isOnNode, (node) => `Node \`${node}\` is powered off.`],
  'container-runtime': [isOnNode, (node) => `The container runtime on \`${node}\` is not running.`],
  kubelet: [isOnNode, (node) => `The kubelet on \`${node}\` is not running.`],
  'kube-proxy': [({ needs }) => needs.serviceRules, (node) => `kube-proxy on \`${node}\` is not running.`],
  'kube-scheduler': [
    ({ needs, pods }, instance) => !instance && needs.pods && pods.some(({ spec }) => !spec?.nodeName),
    () => 'The scheduler is not running.',
  ],
  'kube-controller-manager': [
    ({ needs }, instance) => !instance && needs.pods,
    () => 'The controller manager is not running.',
  ],
  'cloud-controller-manager': [({ needs }) => needs.loadBalancer, () => 'cloud-controller-manager is not running.'],
};

function needsControlPlane({ answer, component, machine, requested, loaded, onNode }: Check): boolean {
  if (onNode) return /\b(kubectl|etcdctl|crictl|curl|openssl) /.test(onNode.run);
  return !(answer ?? component ?? machine ?? requested ?? loaded);
}

/**
 * Without these, the API serves nothing.
 * @param siblings the step's checks. What they ask to be tried during an outage does not fail because of it
 */
export function outageOf(check: Check, siblings: readonly Check[], { cluster }: CheckContext): Outage | undefined {
  const components = needsControlPlane(check) ? (cluster.capability('components')?.list() ?? []) : [];
  const outage = (['etcd', 'kube-apiserver'] as const).find((name) =>
    components.some(({ id, running }) => id === name && !running),
  );
  const isAskedFor = siblings.some(({ component }) => component?.running === false && component.id === outage);
  return isAskedFor && check.trace ? undefined : outage;
}

function offByLearner({ cluster, isOffByPlan }: CheckContext): string[] {
  if (!isOffByPlan) return [];
  const machines = (cluster.capability('machines')?.list() ?? []).filter(({ hasPower }) => !hasPower);
  const components = (cluster.capability('components')?.list() ?? []).filter((part) => isSwitchedOff(part, cluster));
  const ids = [...machines.map(({ name }) => `node/${name}`), ...components.map(({ id }) => id)];
  return ids.filter((id) => !isOffByPlan(id));
}

function reachOf(check: Check, { seen }: CheckResult, all: readonly Pod[]): Reach {
  const read = all.filter(({ metadata }) =>
    seen?.objects?.some(({ kind, name }) => kind === 'Pod' && name === metadata?.name),
  );
  const own = all.filter(({ metadata }) => !isSystemNamespace(metadata?.namespace ?? ''));
  return { needs: needsOf(check), pods: read.length > 0 ? read : own };
}

/** The first failing check that needs what the learner has left off. The sentence is Markdown. */
export async function leftOff(
  failing: readonly (readonly [Check, CheckResult])[],
  context: CheckContext,
): Promise<{ check: Check; sentence: string } | undefined> {
  const off = failing.length > 0 ? offByLearner(context) : [];
  if (off.length === 0) return undefined;
  const pods = (await listObjects({ kind: 'Pod' }, context)) as readonly Pod[];
  for (const [check, result] of failing.filter(([one]) => needsControlPlane(one) && !one.http?.fails)) {
    const reach = reachOf(check, result, pods);
    for (const [kind, [isNeeded, sentenceOn]] of Object.entries(PARTS)) {
      const places = off.map((id) => id.split('/')).flatMap(([part, place = '']) => (part === kind ? place : []));
      const node = places.find((place) => isNeeded(reach, place));
      if (node !== undefined) return { check, sentence: sentenceOn(node) };
    }
  }
  return undefined;
}
