import { expect, test } from 'vitest';
import { objectOf, podOf, whyAbout } from '../testing.ts';

const log =
  'pods is forbidden: User "system:serviceaccount:default:reader" cannot list resource "pods" in API group "" in the namespace "default"';
const ACCOUNT = { kind: 'ServiceAccount', namespace: 'default', name: 'reader' };
const role = (name: string, resource: string) =>
  objectOf('Role', name, { rules: [{ apiGroups: [''], resources: [resource], verbs: ['list'] }] });
const binding = (namespace: string, name: string, subject: object) =>
  objectOf('RoleBinding', namespace, { roleRef: { kind: 'Role', name }, subjects: [subject] }, { namespace });
const OF_PERSON = binding('team', 'right', { kind: 'User', name: 'reader' });
const ELSEWHERE = binding('team', 'right', ACCOUNT);

test.each([
  ['It says pod, but', [OF_PERSON, binding('default', 'singular', ACCOUNT)]],
  ['Role other has no rule', [ELSEWHERE, binding('default', 'other', ACCOUNT)]],
  ['No RoleBinding or ClusterRoleBinding gives', [OF_PERSON]],
  ['only in namespace team', [ELSEWHERE]],
  ['names a User reader', [binding('default', 'right', { kind: 'User', name: 'reader' })]],
])('a refusal is explained by what applies in its namespace: %s', async (words, bindings) => {
  const roles = [role('right', 'pods'), role('singular', 'pod'), role('other', 'secrets')];
  const { causes } = await whyAbout([podOf('web'), objectOf('ServiceAccount', 'reader'), ...roles, ...bindings], {
    log,
  });
  expect(causes.at(-1)?.summary).toContain(words);
});
