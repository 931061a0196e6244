// Reservations about an object that looks right, while a component that it relies on is away.
import { ifReadable } from '../../../contracts/inspection/node-facts.ts';
import type { KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { controllerDown, instanceDown } from './components.ts';
import { nodeDown } from './node-down.ts';

const CONTROLLERS: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['deployment', 'replicaset'],
  ReplicaSet: ['replicaset'],
  StatefulSet: ['statefulset'],
  DaemonSet: ['daemonset'],
  Service: ['endpointslice'],
  PodDisruptionBudget: ['disruption'],
  ResourceQuota: ['resourcequota'],
};

export function stoppedControllerNote({ kind }: Stored<KubeObject>, context: Investigation): string | undefined {
  const down = CONTROLLERS[kind]?.map((name) => controllerDown(name, context)).find(Boolean);
  return down && down.component !== 'program' ? `Nothing keeps it up to date. ${down.summary}` : undefined;
}

/** Deleting a Pod by force frees its name, but only its kubelet can stop its containers. */
export function secondCopyNote(pods: readonly Stored<Pod>[], context: Investigation): string | undefined {
  const stateful = pods.filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === 'StatefulSet');
  if (stateful.length === 0) return undefined;
  for (const node of context.objects.list('Node').map(({ metadata }) => metadata.name)) {
    if (!nodeDown(node, context) || instanceDown(node, context)) continue;
    const running = ifReadable(context.onNode('pods', node)?.sandboxes)?.filter(({ containers }) =>
      containers.some(({ state }) => state === 'running'),
    );
    const twin = stateful.find(({ metadata: { namespace, name, uid } }) =>
      running?.some(({ pod, podUid }) => pod === `${namespace}/${name}` && podUid !== uid),
    );
    if (twin)
      return `A second copy of ${named(twin)} still runs on ${node}: it was deleted from the API, and that node has not stopped it.`;
  }
  return undefined;
}
