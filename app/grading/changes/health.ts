import type { DaemonSet, Deployment, KubeObject, Pod } from '../../contracts/k8s/index.ts';

/** How many of an object's Pods are ready. A Pod, a node or an APIService counts itself. */
export interface Health {
  readonly ready: number;
  readonly wanted: number;
  /** Also the extra Pods of a rollout that does not finish. */
  readonly unready: number;
}

function byCondition(object: KubeObject, condition: string): Health {
  const isTrue = (object as Pod).status?.conditions?.some(
    ({ type, status }) => type === condition && status === 'True',
  );
  return { ready: isTrue ? 1 : 0, wanted: 1, unready: isTrue ? 0 : 1 };
}

/** Undefined for a kind that runs nothing. */
export function healthOf(object: KubeObject): Health | undefined {
  switch (object.kind) {
    case 'Pod':
    case 'Node':
      return byCondition(object, 'Ready');
    case 'APIService':
      return byCondition(object, 'Available');
    case 'DaemonSet': {
      const { numberReady: ready = 0, desiredNumberScheduled: wanted = 0 } = (object as DaemonSet).status ?? {};
      return { ready, wanted, unready: wanted - ready };
    }
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet': {
      const { spec, status: { readyReplicas: ready = 0, replicas = 0 } = {} } = object as Deployment;
      const wanted = spec?.replicas ?? 1;
      return { ready, wanted, unready: Math.max(wanted, replicas) - ready };
    }
    default:
      return undefined;
  }
}
