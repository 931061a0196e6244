import { expect, test } from 'vitest';
import { podView } from './testing.ts';
import { drawnPods, summarizeApps } from './workloads.ts';

const card = (kind: string, name: string, wanted: string, actual: string, state: 'met' | 'gap') => ({
  uid: name,
  ref: { kind, namespace: 'default', name },
  wanted,
  actual,
  state,
  rows: [],
  createdAt: '',
});

test('summarizes the learner’s apps as their cards do, the worst first', () => {
  const pods = [
    podView('fine'),
    podView('coredns', { namespace: 'kube-system' }),
    podView('typo', { ready: false, status: 'ErrImagePull' }),
    podView('web-1', { workload: 'Deployment/web' }),
  ];
  const wanted = [
    card('Deployment', 'web', 'wants 2', 'has 1', 'gap'),
    card('Service', 'web', 'selects app=web', 'leads to 1 Pod', 'met'),
    card('Service', 'shop', 'selects app=shopp', 'matches no Pod', 'gap'),
  ];
  expect(summarizeApps({ pods, wanted }).map(({ ref, health, status }) => `${ref.name} ${health}: ${status}`)).toEqual([
    'typo failed: ErrImagePull',
    'web waiting: wants 2, has 1',
    'shop waiting: matches no Pod',
    'fine ready: Running',
  ]);
  expect(summarizeApps({ pods, wanted }, 'kube-system').map(({ ref }) => ref.name)).toEqual(['coredns']);
});

test('a Pod on a node without power is not drawn as running', () => {
  const parts = [{ id: 'node/off', running: false, now: '' }];
  expect(drawnPods({ pods: [podView('lost', { node: 'off' })], parts })).toMatchObject([
    { status: 'Node is powered off' },
  ]);
});
