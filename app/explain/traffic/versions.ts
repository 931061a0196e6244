import { imageTagOf, versionOf } from '../../cluster/map/version.ts';
import { workloadKeyOf } from '../../cluster/map/workload.ts';
import type { AppVersion } from '../../contracts/explain/traffic.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { revisionOf } from '../objects/revisions.ts';

export const versionKey = ({ metadata }: Stored<Pod>): string => versionOf('Pod', metadata);

const workloadName = (metadata: Stored<Pod>['metadata']): string => workloadKeyOf('Pod', metadata).split('/')[1]!;

/** The versions of these Pods, oldest first, each labelled by no more than tells it from the others. */
export function versionsOf(pods: readonly Stored<Pod>[], objects: ObjectSource): AppVersion[] {
  const newestFirst = pods.toSorted((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp));
  const oldest = [...new Map(newestFirst.map((pod) => [versionKey(pod), pod]))];
  const versions = oldest
    .sort(([, a], [, b]) => a.metadata.creationTimestamp.localeCompare(b.metadata.creationTimestamp))
    .map(([key, pod]) => ({ key, pod, workload: workloadName(pod.metadata), image: imageTagOf(pod.spec) }));
  const workloadsDiffer = new Set(versions.map(({ workload }) => workload)).size > 1;
  const imagesDiffer = new Set(versions.map(({ image }) => image)).size > 1;
  return versions.map(({ key, pod, workload, image }) => {
    const isAmbiguous = versions.some((one) => one.key !== key && one.workload === workload && one.image === image);
    const revision = isAmbiguous ? revisionOf(pod, objects) : undefined;
    const words = [workloadsDiffer && workload, (imagesDiffer || !workloadsDiffer) && image];
    return { key, label: [...words, revision && `rev ${revision}`].filter(Boolean).join(' ') };
  });
}
