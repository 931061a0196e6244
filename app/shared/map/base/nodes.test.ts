import { expect, it } from 'vitest';
import type { ClusterSnapshot, NodeView } from '../../../contracts/ipc/map.ts';
import { legibilityProblems } from '../legibility.ts';
import { clusterOf, itemIn, replica, sceneOf, wordsOf } from '../testing.ts';

const LABELS = ['agentpool=nodepool1', 'storageprofile=managed', 'storagetier=Premium_LRS', 'team=a-long-name'];
const NOT_READY = { ready: false, status: 'NotReady' };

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
