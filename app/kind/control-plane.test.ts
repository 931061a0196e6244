import { expect, it } from 'vitest';
import { neededForApi } from '../cluster/ownership/needed-for-api.ts';
import type { InstanceRole, NetworkCut, PartView } from '../contracts/ipc/map.ts';
import { groupsOf, servingNodes } from './control-plane.ts';
import { roleIn } from './instance-roles.ts';

const NODES = ['a', 'b', 'c'];

it.each<[string[], NetworkCut[], string]>([
  [[], [], 'abc'],
  [['node/a'], [], 'bc'],
  [['etcd/a', 'kube-scheduler/b'], [], 'bc'],
  [['kube-apiserver/a', 'kube-apiserver/b'], [], 'c'],
  [['node/a', 'etcd/b'], [], ''],
  [['api-load-balancer'], [], ''],
  [[], [{ nodes: ['a'], from: ['b', 'c'] }], 'bc'],
  [[], [{ nodes: ['a'], from: ['worker'] }], 'abc'],
  [['node/b'], [{ nodes: ['a'] }], ''],
  [[], [{ nodes: ['a', 'b'] }], ''],
])('with %j off and the cuts %j, the servers "%s" answer', (off, cuts, servers) => {
  expect(servingNodes(NODES, off, cuts).join('')).toBe(servers);
});

it('a single node needs its components under their bare names', () => {
  const serving = ['etcd', 'kube-apiserver', 'node/a', 'kube-scheduler'].map((id) => servingNodes(['a'], [id], []));
  expect(serving).toEqual([[], [], [], ['a']]);
});

it('a workspace starts no more than a majority needs, and a node together with its member', () => {
  const switches = { stopsApi: (ids: readonly string[]) => servingNodes(NODES, ids, []).length === 0 };
  expect(neededForApi(['node/a', 'kubelet/worker'], switches)).toEqual([]);
  expect(neededForApi(['node/a', 'etcd/a', 'node/b'], switches)).toEqual(['node/a', 'etcd/a']);
});

it('etcd as a group needs a majority with a leader, and a scheduler needs one instance', () => {
  const groupRuns = (name: string, ...roles: InstanceRole[]): boolean | undefined => {
    const parts = NODES.map((node, at): PartView => ({
      id: `${name}/${node}`,
      running: at < roles.length,
      role: roles[at],
      now: '',
    }));
    return groupsOf(parts)[0]?.running;
  };
  expect(groupRuns('etcd', 'leader', 'follower')).toBe(true);
  expect(groupRuns('etcd', 'leader')).toBe(false);
  expect(groupRuns('etcd', 'alone', 'alone', 'alone')).toBe(false);
  expect(groupRuns('kube-scheduler', 'standby')).toBe(true);
  expect(groupRuns('kube-scheduler')).toBe(false);
});

it('reads a role only from an answer that tells it', () => {
  const output = 'etcd_server_has_leader 1\netcd_server_is_leader 0\nreadyz 401\n';
  expect(roleIn(output, 'etcd')).toBe('follower');
  expect(roleIn(output, 'kube-apiserver')).toBeUndefined();
});

it('counts an API server that restarted without a quorum as not ready', () => {
  expect(roleIn('etcd_server_has_leader 0\netcd_server_is_leader 0\nreadyz 403\n', 'kube-apiserver')).toBe('not ready');
});
