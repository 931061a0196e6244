import type { Container, PodSpec } from '../../contracts/k8s/index.ts';

/** The containers whose requests an autoscaler adds up: the app's and the sidecars, or the one that its metric names. */
export function measuredContainers(spec: PodSpec | undefined, only?: string): Container[] {
  const sidecars = (spec?.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [...(spec?.containers ?? []), ...sidecars].filter(({ name }) => only === undefined || name === only);
}

/** Then its containers need none of their own, unless a metric names one. */
export const hasPodLevelRequests = (spec: PodSpec | undefined): boolean =>
  Object.keys(spec?.resources?.requests ?? {}).length > 0;
