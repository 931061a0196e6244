import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/index.ts';
import { isInFocus } from './focus.ts';
import type { DrawnPod } from './workloads.ts';

export const podRef = ({ namespace, name }: DrawnPod): ObjectRef => ({ kind: 'Pod', namespace, name });

export const isSameObject = (a: ObjectRef, b: ObjectRef): boolean =>
  a.kind === b.kind && a.name === b.name && (a.namespace ?? '') === (b.namespace ?? '');

/** The uids of the cards and Pods that a step is about: those that it names, and their Pods. */
export function subjectUids(
  subject: readonly string[],
  { wanted = [], services }: Pick<ClusterSnapshot, 'wanted' | 'services'>,
  pods: readonly DrawnPod[],
): Set<string> {
  if (subject.length === 0) return new Set();
  const names = (kind: string, name: string): boolean => isInFocus(subject, { kind, name });
  const cards = wanted.filter(({ ref }) => names(ref.kind, ref.name));
  const isNamed = ({ name, workload }: DrawnPod): boolean => {
    const [, kind = '', workloadName = ''] = workload.split('/');
    // A CronJob names each Job after itself and the scheduled minute.
    const cronJob = kind === 'Job' ? /^(.+)-\d{8}$/.exec(workloadName)?.[1] : undefined;
    return names('Pod', name) || names(kind, workloadName) || (cronJob !== undefined && names('CronJob', cronJob));
  };
  return new Set([
    ...cards.flatMap(({ uid, rows }) => [uid, ...rows.flatMap(({ podUids }) => podUids)]),
    ...services.flatMap(({ name, podUids }) => (names('Service', name) ? podUids : [])),
    ...pods.filter(isNamed).map(({ uid }) => uid),
  ]);
}
