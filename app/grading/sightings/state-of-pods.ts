import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { isPodOf, isRolledOut } from '../checks/deployments.ts';
import { listObjects } from '../checks/objects.ts';
import { isReady, ofNewestTemplate, podState } from './pod-state.ts';
import type { Sighting } from './sighting.ts';

async function unreadyPod(namespace: string, name: string, context: CheckContext): Promise<Pod | undefined> {
  const deployments = (await listObjects({ kind: 'Deployment' }, context)) as readonly Deployment[];
  const deployment = deployments.find(({ metadata }) => metadata?.namespace === namespace && metadata.name === name);
  if (!deployment || isRolledOut(deployment)) return undefined;
  const pods = ((await listObjects({ kind: 'Pod' }, context)) as readonly Pod[]).filter((pod) =>
    isPodOf(pod, namespace, name),
  );
  return ofNewestTemplate(pods, (pod) => pod).find((pod) => !isReady(pod));
}

/** A Deployment's counts are the same whatever holds its rollout up. The state of its newest Pod is not. */
export async function withStateOfPods(
  seen: Sighting | undefined,
  context: CheckContext,
): Promise<Sighting | undefined> {
  const { kind, namespace = '', name = '' } = seen?.objects?.[0] ?? {};
  if (!seen?.detail || seen.isValue || kind !== 'Deployment') return seen;
  const pod = await unreadyPod(namespace, name, context).catch(() => undefined);
  return pod ? { ...seen, detail: `${seen.detail} One of its newest Pods ${podState(pod)}.` } : seen;
}
