import { expect, test } from 'vitest';
import type { PodView } from '../../app/contracts/ipc/index.ts';
import { podView } from './testing.ts';
import { assignColors, drawnPods, summarizeApps } from './workloads.ts';

const draw = (...pods: PodView[]) => drawnPods({ pods, parts: [{ id: 'node/off', running: false, now: '' }] });

test('summarizes the learner’s apps, the worst first', () => {
  const web = { workload: 'Deployment/web' };
  const pods = draw(
    podView('fine'),
    podView('coredns', { namespace: 'kube-system' }),
    podView('probing', { ready: false }),
    podView('web-1', web),
    podView('web-2', { ...web, ready: false, status: 'ErrImagePull' }),
    podView('web-3', { ...web, deleting: true }),
    podView('lost', { node: 'off' }),
  );
  const service = { uid: 's', namespace: 'default', name: 'shop', type: '', clusterIP: '', ports: [], podUids: [] };
  const apps = summarizeApps(pods, [
    { ...service, hasSelector: true },
    { ...service, name: 'kubernetes' },
  ]);
  expect(apps.map(({ ref, status }) => `${ref.name}: ${status}`)).toEqual([
    'web: 1 of 2 ready, 1 failing',
    'lost: Node is powered off',
    'shop: Service has no ready Pods',
    'probing: Running, not ready',
    'fine: Running',
  ]);
  expect(summarizeApps(pods, [], 'kube-system').map(({ ref }) => ref.name)).toEqual(['coredns']);
});

test('a workload keeps its colour, and a new one takes a free colour', () => {
  const before = assignColors(draw(podView('a'), podView('b')));
  const after = assignColors(draw(podView('b'), podView('c'), podView('d')), before);
  expect(after.get('default/Pod/b')).toBe(before.get('default/Pod/b'));
  expect(new Set(after.values()).size).toBe(3);
});

test('a workload has the same colour after reopening, whatever else existed before', () => {
  const earlier = assignColors(draw(podView('b')));
  const session = assignColors(draw(podView('shop')), assignColors(draw(podView('b'), podView('shop')), earlier));
  expect(assignColors(draw(podView('shop')))).toEqual(session);
});
