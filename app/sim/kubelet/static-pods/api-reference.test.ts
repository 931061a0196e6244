import { expect, it } from 'vitest';
import type { PodSpec } from '../../../contracts/k8s/index.ts';
import { apiReferenceOf } from './api-reference.ts';

const withVolume = (source: object) => ({ volumes: [{ name: 'data', ...source }] });
const projecting = (source: object) => withVolume({ projected: { sources: [source] } });

it.each([
  [{ serviceAccountName: 'default' }, 'serviceaccounts'],
  [{ imagePullSecrets: [{ name: 'login' }] }, 'secrets'],
  [{ initContainers: [{ name: 'first', envFrom: [{ configMapRef: { name: 'settings' } }] }] }, 'configmaps'],
  [{ resourceClaims: [{ name: 'gpu' }] }, 'resourceclaims'],
  [withVolume({ secret: { secretName: 'login' } }), 'secrets'],
  [withVolume({ persistentVolumeClaim: { claimName: 'data' } }), 'persistentvolumeclaims'],
  [projecting({ serviceAccountToken: { path: 'token' } }), 'serviceaccounts (via projected volumes)'],
  [projecting({ downwardAPI: {} }), undefined],
  [withVolume({ hostPath: { path: '/tmp' } }), undefined],
  [withVolume({ emptyDir: {}, csi: null }), undefined],
])('%j refers to %s', (spec, resource) => {
  expect(apiReferenceOf({ containers: [], ...spec } as PodSpec)).toBe(resource);
});
