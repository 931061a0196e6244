import { expect, test } from 'vitest';
import { differences } from './differences.ts';
import { describePermission, gainedPermissions } from './grants.ts';
import { fileEntry, stateOf } from './state.ts';

const stored = { namespace: 'shop', resourceVersion: '1', creationTimestamp: '2030-01-01T00:00:00Z' };
const roleThatMay = (...verbs: string[]) => ({
  kind: 'Role',
  metadata: { ...stored, name: 'reader', uid: 'role' },
  rules: [{ apiGroups: [''], resources: ['pods'], verbs }],
});
const binding = {
  kind: 'RoleBinding',
  metadata: { ...stored, name: 'readers', uid: 'binding' },
  roleRef: { kind: 'Role', name: 'reader' },
  subjects: [{ kind: 'User', name: 'intern' }],
};

test('a changed role grants more through a binding that nobody touched', () => {
  const start = stateOf([roleThatMay('get'), binding]);
  const now = stateOf([roleThatMay('get', 'delete'), binding]);
  expect(now['RoleBinding shop/readers']).toBe(start['RoleBinding shop/readers']);
  expect(gainedPermissions(start, now).map(describePermission)).toEqual(['delete pods in shop']);
  expect(differences(start, now)).toEqual([{ key: 'Role shop/reader', how: 'changed', path: 'rules' }]);
});

test('a state that was saved and read again does not differ', () => {
  const now = stateOf([roleThatMay('get'), binding]);
  const start = structuredClone(now);
  expect(gainedPermissions(start, now)).toEqual([]);
  expect(differences(start, now)).toEqual([]);
});

test('a text is compared by its fields only where it is a manifest', () => {
  expect(fileEntry('/etc/kubernetes/manifests/web.yaml', 'kind: Pod').fields).toEqual({ kind: 'Pod' });
  expect(Object.keys(fileEntry('/etc/kubernetes/web.yaml', 'kind: Pod').fields)).toEqual(['content']);
  expect(Object.keys(fileEntry('/etc/kubernetes/manifests/web.yaml', 'kind: [').fields)).toEqual(['content']);
});
