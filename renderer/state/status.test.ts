import { expect, test } from 'vitest';
import { clusterWarnings, hostWarnings } from './status.ts';

test.each([
  ['starting', 0, []],
  ['running', 1, []],
  ['starting', 1, ['The simulator is restarting']],
  ['unresponsive', 0, ['The simulator is not responding']],
  ['failed', 5, ['The simulator has stopped']],
] as const)('a process that is %s after %i restarts', (state, restarts, warnings) => {
  expect(hostWarnings([{ name: 'cluster', state, restarts }])).toEqual(warnings);
});

test('a stopped component is named once', () => {
  const parts = [{ id: 'etcd', running: false, now: '' }];
  expect(clusterWarnings({ parts, nodes: [], state: 'degraded', message: 'Stopped: etcd' })).toEqual(['Stopped: etcd']);
});

test('an API server that does not serve is not called stopped, because its container may run', () => {
  const parts = ['kube-apiserver', 'kube-scheduler'].map((id) => ({ id, running: false, now: '' }));
  const message = 'Stopped: kube-apiserver, kube-scheduler';
  expect(clusterWarnings({ provider: 'sim', parts, nodes: [], state: 'degraded', message })).toEqual([
    'kube-apiserver is unavailable',
    'Stopped: kube-scheduler',
  ]);
});

test('etcd with a minority of its members is not called stopped', () => {
  const ids = ['etcd', 'etcd/member-1', 'etcd/member-2', 'etcd/member-3'];
  const parts = ids.map((id) => ({ id, running: id === 'etcd/member-1', now: '' }));
  expect(clusterWarnings({ parts, nodes: [], state: 'degraded', message: 'Stopped: etcd' })).toEqual([
    'etcd has no quorum',
    'Stopped: etcd/member-2, etcd/member-3',
  ]);
});

test('a machine that is off is named instead of its components', () => {
  const ids = ['kubelet/worker-1', 'kube-proxy/worker-1', 'kube-scheduler'];
  const parts = ids.map((id) => ({ id, running: false, isNodeOff: id.endsWith('/worker-1'), now: '' }));
  const warnings = clusterWarnings({ parts, nodes: [], state: 'degraded', message: `Stopped: ${ids.join(', ')}` });
  expect(warnings).toEqual(['Off: worker-1', 'Stopped: kube-scheduler']);
});

test('a component that runs and is refused is no sign of a healthy cluster', () => {
  const parts = [{ id: 'kube-scheduler', running: true, isLockedOut: true, now: '' }];
  expect(clusterWarnings({ parts, nodes: [], state: 'running', message: '' })).toEqual(['Locked out: kube-scheduler']);
});

test('a crashing component is not called stopped', () => {
  const parts = [{ id: 'kube-scheduler', running: false, isCrashing: true, now: '' }];
  const message = 'Stopped: kube-scheduler';
  expect(clusterWarnings({ provider: 'sim', parts, nodes: [], state: 'degraded', message })).toEqual([
    'Crashing: kube-scheduler',
  ]);
});
