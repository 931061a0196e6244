import { expect, it } from 'vitest';
import { buildGraph } from '../graph/graph.ts';
import { PastObjects } from '../replay/past-objects.ts';
import { storedRecords } from './records.ts';

const object = (kind: string, name: string, more: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, uid: name, creationTimestamp: '', resourceVersion: '7', ...more },
});

it('lists what people stored, and not what came with the cluster or has its own shape', () => {
  const namespace = 'default';
  const objects = [
    object('ConfigMap', 'note', { namespace }),
    object('ConfigMap', 'kube-root-ca.crt', { namespace }),
    object('ConfigMap', 'coredns', { namespace: 'kube-system' }),
    object('Service', 'web', { namespace }),
    object('ClusterRole', 'view', {}),
    object('ClusterRole', 'mine', { managedFields: [{ manager: 'kubectl-create' }] }),
    object('ClusterRole', 'kindnet', { managedFields: [{ manager: 'kubectl-create' }] }),
  ];
  expect(storedRecords(new PastObjects(objects), { showSystem: false }).map(({ ref }) => ref.name)).toEqual([
    'mine',
    'note',
  ]);
});

it("lists only the deployed revision of Helm's history", () => {
  const secrets = ['superseded', 'deployed', 'failed'].map((status) =>
    object('Secret', status, { namespace: 'default', labels: { owner: 'helm', status } }),
  );
  expect(storedRecords(new PastObjects(secrets), { showSystem: false }).map(({ ref }) => ref.name)).toEqual([
    'deployed',
  ]);
});

it('adds what a step names, and tells the values of a ConfigMap but never of a Secret', () => {
  const data = { word: 'plum', file: 'two\nlines' };
  const objects = ['ConfigMap', 'Secret'].map((kind) => ({ ...object(kind, 'a', { namespace: 'kube-system' }), data }));
  const records = storedRecords(new PastObjects(objects), { showSystem: false }, ['ConfigMap/a', 'Secret/a']);
  expect(records.map(({ rules }) => rules)).toEqual([['word=plum, file'], ['2 keys']]);
});

it("lists a person's certificate request, and not a kubelet's", () => {
  const requests = ['jane', 'system:node:worker-1', 'system:bootstrap:abcdef'].map((username) => ({
    ...object('CertificateSigningRequest', username, {}),
    spec: { username },
  }));
  expect(storedRecords(new PastObjects(requests), { showSystem: false }).map(({ ref }) => ref.name)).toEqual(['jane']);
});

it.each([
  [undefined, ['reader', 'menu', 'posts']],
  ['shop', ['reader', 'menu']],
])('keeps a ClusterRole, as Objects does, when the namespace filter is %s', (namespace, names) => {
  const byHand = { managedFields: [{ manager: 'kubectl-create' }] };
  const source = new PastObjects([
    object('ConfigMap', 'menu', { namespace: 'shop' }),
    object('ConfigMap', 'posts', { namespace: 'blog' }),
    object('ClusterRole', 'reader', byHand),
  ]);
  const scope = { namespace, showSystem: false };
  const inObjects = buildGraph(source, scope).nodes.map(({ ref }) => ref.name);
  expect(new Set(inObjects)).toEqual(new Set(names));
  expect(new Set(storedRecords(source, scope).map(({ ref }) => ref.name))).toEqual(new Set(names));
});
