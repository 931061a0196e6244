// The objects whose names a typed answer may hold.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from './check.ts';
import { listObjects } from './objects.ts';

export type ListObjects = (kind: string) => Promise<readonly KubeObject[]>;

/** The kinds whose names a learner is likely to copy from the terminal. */
export const NAMED_KINDS = [
  'Deployment',
  'Pod',
  'Node',
  'Service',
  'Namespace',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'StorageClass',
];

const LIST_TIMEOUT_MS = 1_000;

/** The verdict on an answer must not wait for a cluster that the chapter has broken. */
export function hurriedLister({ cluster, signal }: Pick<CheckContext, 'cluster' | 'signal'>): ListObjects {
  const hurried = AbortSignal.any([signal, AbortSignal.timeout(LIST_TIMEOUT_MS)]);
  return (kind) => listObjects({ kind }, { cluster, signal: hurried });
}

/** One list for each of `NAMED_KINDS`, which is empty if it cannot be read. */
export const listNamedKinds = (list: ListObjects): Promise<(readonly KubeObject[])[]> =>
  Promise.all(NAMED_KINDS.map((kind) => list(kind).catch(() => [])));

/** If a right answer names an object: the other names that a listing of its kind and namespace holds. */
export async function namesListedBeside(right: readonly string[], list: ListObjects): Promise<string[]> {
  return (await listNamedKinds(list)).flatMap((objects) => {
    const all = objects.map(({ metadata }) => metadata);
    const namespaces = all.filter(({ name }) => right.includes(name)).map(({ namespace }) => namespace);
    return all
      .filter(({ name, namespace }) => namespaces.includes(namespace) && !right.includes(name))
      .map(({ name }) => name);
  });
}
