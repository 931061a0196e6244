import { expect, it } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { TraceLog } from '../../cluster/trace-log.ts';
import { writesBetween } from '../../cluster/watch-trace/writes.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { beatsOf } from '../journey/beats/beats.ts';
import { History } from './history.ts';
import { JourneyStore, type TracedCluster } from './journey-store.ts';

const NODES = { group: '', version: 'v1', resource: 'nodes' };

function nodesAt(minute: number, manager: string, ready: string): Map<string, KubeObject> {
  const managedFields = [{ manager, operation: 'Update', subresource: 'status', time: `2026-01-01T10:0${minute}:00Z` }];
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: 'worker',
      uid: 'a',
      creationTimestamp: '2026-01-01T10:00:00Z',
      resourceVersion: String(minute),
      managedFields,
    },
    status: { conditions: [{ type: 'Ready', status: ready }] },
  };
  return new Map([['a', node]]);
}

it('ends the journey of a silent node with its return, on a cluster without an audit log', () => {
  const silent = nodesAt(2, 'kube-controller-manager', 'Unknown');
  const writes = [
    ...writesBetween(NODES, nodesAt(1, 'kubelet', 'True'), silent),
    ...writesBetween(NODES, silent, nodesAt(3, 'kubelet', 'True')),
  ];
  const log = new TraceLog(new RealClock());
  for (const { request, store } of writes) log.append({ ...store, cause: [log.append(request)] });
  const history = new History(() => {}, { stopped: () => [], revision: () => 0 });
  for (const event of log.since(0)) history.take(event, () => 0);
  const told = history.journeys.all.map(({ facts, frames }) => beatsOf(facts.all, [], frames.all));
  expect(told).toMatchObject([[{ title: 'Heartbeats stop' }, { title: 'NotReady' }, { title: 'The node is Ready' }]]);
});

it.each(['kind', 'context'] as const)('tells a workspace on %s only what happened since it opened', (provider) => {
  const log = new TraceLog(new RealClock());
  const loseNode = (): void => {
    const writes = writesBetween(
      NODES,
      nodesAt(1, 'kubelet', 'True'),
      nodesAt(2, 'kube-controller-manager', 'Unknown'),
    );
    for (const { request, store } of writes) log.append({ ...store, cause: [log.append(request)] });
  };
  loseNode();
  const journeys = new JourneyStore({
    provider,
    status: { state: 'running', message: '' },
    onDidChangeStatus: () => ({ dispose() {} }),
    capability: ((name: string) => (name === 'trace' ? log : undefined)) as TracedCluster['capability'],
  });
  expect(journeys.list()).toEqual([]);
  loseNode();
  expect(journeys.list()).toMatchObject([{ command: 'Node worker went silent' }]);
  journeys.dispose();
});
