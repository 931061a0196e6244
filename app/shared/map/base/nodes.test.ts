import { expect, it } from 'vitest';
import type { ClusterSnapshot, NodeView } from '../../../contracts/ipc/map.ts';
import { legibilityProblems } from '../legibility.ts';
import { clusterOf, itemIn, replica, sceneOf, wordsOf } from '../testing.ts';

const LABELS = ['agentpool=nodepool1', 'storageprofile=managed', 'storagetier=Premium_LRS', 'team=a-long-name'];
const NOT_READY = { ready: false, status: 'NotReady' };
const LONG_NAME = 'ip-10-0-119-150.a-subdomain-of-the-company.eu-north-1.compute.internal';

it.each<[ClusterSnapshot['provider'], number, Partial<NodeView>, string, string]>([
  ['context', 2, {}, '3 system Pods, 2 failing', 'agentpool=nodepool1'],
  ['context', 0, {}, '3 system Pods', 'agentpool=nodepool1'],
  ['context', 2, NOT_READY, '3 system Pods, 2 failing', 'NotReady'],
  ['sim', 2, {}, '3 system Pods, 2 failing', 'agentpool=nodepool1'],
  ['sim', 0, {}, '', 'storageprofile=managed'],
])(
  'on %s, a node with many labels and %i failing system Pods %j counts "%s"',
  (provider, failing, state, count, said) => {
    const pods = [0, 1, 2].map((index) =>
      replica('agent', index, 1, {
        namespace: 'kube-system',
        ...(index < failing && { status: 'CrashLoopBackOff', ready: false }),
      }),
    );
    const plain = clusterOf(1, pods);
    const nodes = plain.nodes.map((node) => (node.role === 'worker' ? { ...node, ...state, marks: LABELS } : node));
    const scene = sceneOf({ ...plain, provider, nodes, wanted: [] }, { overlays: ['components'] });
    expect(wordsOf(itemIn(scene, 'system/worker-1'))).toBe(count);
    expect(wordsOf(itemIn(scene, 'node/worker-1'))).toContain(said);
    expect(legibilityProblems(scene)).toEqual([]);
  },
);

function sceneWithLongNames(provider: ClusterSnapshot['provider'], workers: number, isFailing: boolean, apps = 0) {
  const health = isFailing ? { status: 'CrashLoopBackOff', ready: false } : {};
  const agent = replica('agent', 0, 1, { namespace: 'kube-system', ...health });
  const plain = clusterOf(workers, [agent, ...Array.from({ length: apps }, (_, index) => replica('web', index, 1))]);
  const renamed = JSON.parse(JSON.stringify(plain).replaceAll('worker-1', LONG_NAME)) as ClusterSnapshot;
  return sceneOf({ ...renamed, provider, wanted: [] }, { overlays: ['components'] });
}

it.each<[ClusterSnapshot['provider'], number, boolean, string]>([
  ['context', 2, false, '1 system Pod'],
  ['context', 5, false, '1 system Pod'],
  ['sim', 5, true, '1 system Pod, 1 failing'],
  ['sim', 5, false, ''],
])(
  'on %s with %i workers, a node whose name fills its header (failing: %s) counts "%s"',
  (provider, workers, isFailing, count) => {
    const scene = sceneWithLongNames(provider, workers, isFailing);
    expect(wordsOf(itemIn(scene, `system/${LONG_NAME}`))).toBe(count);
    expect(legibilityProblems(scene)).toEqual([]);
  },
);

it.each([1, 4, 8, 30, 100])('the count covers none of %i Pods', (apps) => {
  expect(legibilityProblems(sceneWithLongNames('context', 5, false, apps))).toEqual([]);
});
