import type { Call, ContainerActivity } from '../../../cluster/diagnostics.ts';
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Investigation } from '../investigation.ts';

export function activityOf(
  pod: Stored<Pod>,
  { name }: Pick<Container, 'name'>,
  { cluster }: Investigation,
): readonly ContainerActivity[] {
  return cluster.capability('diagnostics')?.containerActivity(pod.metadata.uid, name) ?? [];
}

/** The look-ups and connections that failed at their latest try. */
export const failedCallsOf = (pod: Stored<Pod>, context: Investigation): Call[] =>
  (pod.spec?.containers ?? [])
    .flatMap((container) => activityOf(pod, container, context).at(-1)?.app.calls ?? [])
    .filter(({ hasFailed }) => hasFailed);
