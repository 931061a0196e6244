import { changedFields } from '../../cluster/changed-fields.ts';
import { describeChange } from '../../cluster/object-change.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Cause, TraceEntry } from '../../contracts/trace/index.ts';

interface KeyChange {
  readonly type: string;
  readonly key: string;
  readonly previous?: { readonly value: object };
  readonly current?: { readonly value: object };
}

const LEASE = { lease: true };
/** Kinds whose etcd key does not start with their resource name. */
const RESOURCES = new Map([
  ['Node', 'nodes'],
  ['Endpoints', 'endpoints'],
  ['Ingress', 'ingresses'],
  ['ReplicationController', 'replicationcontrollers'],
]);

/** The trace entry for one changed etcd key. @param isOwn the learner wrote it */
export function storeEntry(
  { type, key, previous, current }: KeyChange,
  cause: Cause,
  revision: number,
  isOwn: boolean,
): TraceEntry {
  const before = objectOf(previous?.value);
  const after = objectOf(current?.value);
  const object = after ?? before;
  const isLease = key.startsWith('/registry/leases/');
  return {
    kind: 'store',
    from: 'kube-apiserver',
    to: 'etcd',
    cause,
    revision,
    label: `${type} ${key}`,
    object: object && identityOf(key, object),
    change: object && !isLease ? changeOf(before, after, isOwn) : undefined,
    detail: isLease ? LEASE : undefined,
  };
}

function changeOf(before: KubeObject | undefined, after: KubeObject | undefined, isOwn: boolean): TraceEntry['change'] {
  try {
    const change = describeChange(before, after);
    if (isOwn && before && after) change.fields = changedFields(before, after);
    return change;
  } catch {
    // `etcdctl put` stores objects of any shape without validation. Tracing must not fail that write.
    return { action: after ? 'updated' : 'deleted' };
  }
}

/** The API object in an etcd value, if it holds one. */
export function objectOf(value: object | undefined): KubeObject | undefined {
  const object = (value as { readonly object?: KubeObject } | undefined)?.object;
  return object?.metadata ? object : undefined;
}

function identityOf(key: string, { kind = '', metadata: { namespace, name, uid } }: KubeObject): TraceEntry['object'] {
  const [, , first = '', second = ''] = key.split('/', 4);
  const resource = first.includes('.') ? second : (RESOURCES.get(kind) ?? first);
  return { resource, kind, namespace, name, uid };
}
