import type { KubeObject } from '../../contracts/k8s/index.ts';

/** When anything but an object's status last changed, to the second. */
export function lastWriteOf({ metadata: { creationTimestamp, managedFields = [] } }: KubeObject): number {
  const writes = managedFields.flatMap(({ subresource, time }) => (subresource === 'status' ? [] : (time ?? [])));
  return Math.max(...[creationTimestamp, ...writes].map(Date.parse));
}
