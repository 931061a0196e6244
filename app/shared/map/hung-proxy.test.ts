import { expect, it } from 'vitest';
import { clusterOf, replica, sceneOf } from './testing.ts';

it.each([true, false])('with a ready Pod: %s, kube-proxy is called stopped, as in the title bar', (ready) => {
  const pod = replica('kube-proxy', 1, 1, { namespace: 'kube-system', workload: 'DaemonSet/kube-proxy', ready });
  const parts = [{ id: 'kube-proxy/worker-1', running: false, now: 'stopped' }];
  const { items } = sceneOf({ ...clusterOf(2, []), pods: [pod], parts }, { overlays: ['components'] });
  for (const id of ['node/worker-1', 'kube-proxy/worker-1'])
    expect(items.find((item) => item.id === id)?.label).toContain('stopped');
  expect(items.some(({ label }) => label?.includes('although its Pod is Running'))).toBe(ready);
});
