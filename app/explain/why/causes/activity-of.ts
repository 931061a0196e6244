import type { ContainerActivity } from '../../../cluster/diagnostics.ts';
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Investigation } from '../investigation.ts';

export function activityOf(
  pod: Stored<Pod>,
  { name }: Pick<Container, 'name'>,
  { cluster }: Investigation,
): readonly ContainerActivity[] {
  return cluster.capability('diagnostics')?.containerActivity(pod.metadata.uid, name) ?? [];
}
