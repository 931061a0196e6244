import { expect, it } from 'vitest';
import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
import type { ClusterSnapshot } from '../../../app/contracts/ipc/map.ts';
import { clusterOf, replica } from '../../../app/shared/map/testing.ts';
import { actionsFor, commandOf } from './actions.ts';

const pod = replica('web', 1, 1, { containers: [{ name: 'web', state: 'running', ready: true, restarts: 0 }] });
const cluster = clusterOf(2, [pod]);
const NODE = { kind: 'Node', name: 'worker-1' };
const POD = { kind: 'Pod', namespace: 'default', name: pod.name };
const offered = (ref: ObjectRef, more: Partial<ClusterSnapshot> = {}) =>
  Object.fromEntries(
    actionsFor({ type: 'object', ref }, { ...cluster, ...more }).map((action) => [action.title, commandOf(action)]),
  );

it('names the one object and its namespace', () => {
  expect(offered(POD)['Delete']).toBe(`kubectl delete pod/${pod.name} -n default`);
  expect(offered(cluster.wanted![0]!.ref)['Scale up to 2']).toBe(
    'kubectl scale deployment/web -n default --replicas 2',
  );
});

it('switches machines and zones, but not those of a context', () => {
  const machines = cluster.nodes.map(({ name, role }) => ({
    name,
    role,
    zone: role === 'worker' ? 'b' : 'a',
    hasPower: true,
  }));
  expect(offered(NODE, { machines })).toMatchObject({
    'Power off': 'lab node stop worker-1',
    'Cut off its zone': 'lab network cut zone/b',
  });
  expect(Object.keys(offered(NODE, { provider: 'context' }))).toEqual(['Cordon', 'Drain', 'Describe']);
});

it('offers no drain that kubectl would refuse', () => {
  expect(offered(NODE, { pods: [{ ...pod, owner: undefined }] })).not.toHaveProperty('Drain');
});

it('offers no change on a read-only context', () => {
  expect(Object.keys(offered(POD, { provider: 'context', isReadOnly: true }))).toEqual(['Show logs', 'Describe']);
});

it('quotes names for the shell, and aims at the cluster on the map', () => {
  const [action] = actionsFor({ type: 'object', ref: { kind: 'ClusterRole', name: "it's $HOME" } }, cluster);
  expect(commandOf(action!, 'bash')).toBe(`kubectl describe 'clusterrole/it'\\''s $HOME'`);
  expect(commandOf(action!, 'pwsh', 'orrery')).toBe(`kubectl --context orrery describe 'clusterrole/it''s $HOME'`);
});
