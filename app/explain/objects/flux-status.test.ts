import { expect, it } from 'vitest';
import { clusterOf, replica, sceneOf, wordsOf } from '../../shared/map/testing.ts';
import { PastObjects } from '../replay/past-objects.ts';
import { storedRecords } from './records.ts';

const namespace = 'flux-system';
const revision = 'main@sha1:0123abcdef';
const metadata = { name: 'shop', namespace, uid: '', creationTimestamp: '', resourceVersion: '7' };

it.each([
  ['True', false, 'ready', 'ready'],
  ['True', true, 'suspended', 'waiting'],
  ['Unknown', false, 'reconciling', 'waiting'],
  ['False', false, 'not ready', 'failed'],
])("draws only the learner's objects of flux-system: Ready=%s, suspend=%s", (status, suspend, word, state) => {
  const conditions = [{ type: 'Ready', status }];
  const objects = [
    { apiVersion: 'v1', kind: 'ServiceAccount' },
    {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: 'GitRepository',
      status: { conditions, artifact: { revision } },
    },
    {
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      status: { conditions, lastAttemptedRevision: revision },
    },
  ].map((object) => ({ ...object, metadata, spec: { suspend } }));
  const cluster = clusterOf(1, [replica('source-controller', 1, 1, { namespace })]);
  const wanted = cluster.wanted!.map((view) => ({ ...view, ref: { ...view.ref, namespace } }));
  const { items } = sceneOf(
    { ...cluster, wanted },
    { records: storedRecords(new PastObjects(objects), { showSystem: false }) },
  );
  const drawn = items.filter(({ id }) => id.includes(namespace));
  expect(drawn.map(wordsOf)).toEqual([`GitRepository shop 0123abc, ${word}`, `Kustomization shop 0123abc, ${word}`]);
  expect(drawn.map((item) => item.state)).toEqual([state, state]);
});
