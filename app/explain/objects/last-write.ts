import type { KubeObject } from '../../contracts/k8s/index.ts';

/** When anything but an object's status last changed, to the second. With `field`, only its writers count. */
export function lastWriteOf({ metadata }: KubeObject, field?: string): number {
  const { creationTimestamp, managedFields = [] } = metadata;
  const writes = managedFields
    .filter(({ fieldsV1 }) => !field || !fieldsV1 || JSON.stringify(fieldsV1).includes(`"f:${field}"`))
    .flatMap(({ subresource, time }) => (subresource === 'status' ? [] : (time ?? [])));
  return Math.max(...[creationTimestamp, ...writes].map(Date.parse));
}
