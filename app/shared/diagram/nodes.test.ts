import { expect, test } from 'vitest';
import { drawnNodes, missingNodes } from './nodes.ts';

const IDS = ['kube-apiserver', 'etcd', 'kubelet/control-plane', 'node/worker-1', 'kubelet/worker-1'];
const partsWithout = (stopped?: string) => IDS.map((id) => ({ id, running: id !== stopped, now: '' }));

test.each(['kube-apiserver', 'etcd'])('nodes are drawn without a status when %s was never reached', (stopped) => {
  expect(drawnNodes({ nodes: [], parts: partsWithout(stopped) })).toMatchObject([
    { name: 'control-plane', role: 'control-plane', status: 'Status unknown', isUnlisted: true },
    { name: 'worker-1', role: 'worker', status: 'Status unknown', isUnlisted: true },
  ]);
});

test('a machine stays in its place before it joins', () => {
  const worker = {
    name: 'worker-1',
    role: 'worker',
    ready: true,
    status: 'Ready',
    cpuRequested: 0,
    memoryRequested: 0,
  } as const;
  expect(drawnNodes({ nodes: [worker], parts: partsWithout() })).toMatchObject([
    { name: 'control-plane', status: 'Not in a cluster' },
    worker,
  ]);
});

test('a bare control plane is no outage', () => {
  const parts = IDS.map((id) => ({ id, running: false, absence: 'not set up' as const, now: '' }));
  expect(drawnNodes({ nodes: [], parts }).map(({ status }) => status)).toEqual([
    'Not in a cluster',
    'Not in a cluster',
  ]);
});

test('a node that a Pod names and that does not exist is drawn as missing', () => {
  const nodes = drawnNodes({ nodes: [], parts: partsWithout('etcd') });
  const pods = [{ node: 'worker-1' }, { node: 'worker2' }, { node: 'worker2' }, {}];
  expect(missingNodes(nodes, pods)).toMatchObject([{ name: 'worker2', status: 'No such node' }]);
  expect(missingNodes([], pods)).toEqual([]);
});

test('does not know the status of kind’s nodes between the end of an outage and the first list', () => {
  const nodes = drawnNodes({ provider: 'kind', nodes: [], parts: partsWithout() });
  expect(nodes.map(({ status }) => status)).toEqual(['Status unknown', 'Status unknown']);
});
