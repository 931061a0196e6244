import { expect, test } from 'vitest';
import { PastObjects } from '../replay/past-objects.ts';
import { storageChains } from './chains.ts';

const object = (kind: string, name: string, rest: object, namespace?: string) =>
  ({ apiVersion: 'v1', kind, metadata: { name, namespace, uid: name }, ...rest }) as never;
const mounting = (name: string, claimName: string) =>
  object('Pod', name, { spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] } }, 'default');

test('follows Pods to claims, volumes and classes, and keeps the loose ends', () => {
  const objects = new PastObjects([
    mounting('db', 'data'),
    mounting('typo', 'dtaa'),
    object(
      'PersistentVolumeClaim',
      'data',
      { spec: { volumeName: 'disk', storageClassName: 'fast' }, status: { phase: 'Bound' } },
      'default',
    ),
    object('PersistentVolume', 'disk', {
      spec: { accessModes: ['ReadOnlyMany'], hostPath: { path: '/data' } },
      status: { phase: 'Bound' },
    }),
    object('PersistentVolume', 'left', { spec: { claimRef: { namespace: 'default' } }, status: { phase: 'Released' } }),
    object('PersistentVolume', 'system', { spec: { claimRef: { namespace: 'kube-system' } } }),
  ]);
  expect(storageChains(objects, { showSystem: false })).toMatchObject([
    {
      pods: ['db'],
      claim: { status: 'Bound' },
      volume: { name: 'disk', accessModes: ['ReadOnlyMany'], place: "Folder on the Pod's node" },
      storageClass: { exists: false },
    },
    { pods: ['typo'], claim: { name: 'dtaa', status: 'Missing' } },
    { pods: [], volume: { name: 'left', status: 'Released' } },
  ]);
});
