import { expect, test } from 'vitest';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { RequestHistory } from './request-history.ts';

const podReady = (namespace: string): TraceEvent => ({
  seq: 1,
  at: 3_000,
  cause: [],
  from: 'kube-apiserver',
  to: 'etcd',
  kind: 'store',
  label: 'put',
  object: { resource: 'pods', kind: 'Pod', namespace, name: 'web-1' },
  change: { action: 'updated', ready: 'True', workload: { kind: 'Deployment', name: 'web' } },
});

test("marks the learner's changes without their values, and the events of the learner's Pods", () => {
  const history = new RequestHistory();
  expect(history.chart([])).toBeUndefined();
  history.add({ at: 1_000, failed: false });
  history.note(podReady('default'));
  history.note(podReady('kube-system'));
  const chart = history.chart([
    { id: 3, at: 2_500, effect: 'read', command: 'kubectl get pods' },
    { id: 2, at: 2_000, effect: 'changed', command: 'kubectl -n shop set env deploy/web PASSWORD=x' },
    { id: 1, at: 500, effect: 'changed', command: 'kubectl apply -f web.yaml' },
  ]);
  expect(chart?.marks.map(({ label }) => label)).toEqual(['set env', 'web Pod ready']);
});

test('the chart ends before a request that is still under way', () => {
  const history = new RequestHistory();
  for (const at of [0, 500, 1_000]) history.add({ at, failed: false });
  expect(history.chart([], 750)?.requests.map(({ at }) => at)).toEqual([0, 500]);
});
