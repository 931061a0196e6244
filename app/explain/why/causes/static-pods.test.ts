import { expect, test } from 'vitest';
import type { NodePods } from '../../../contracts/inspection/node-facts.ts';
import { NODE, SETUP, WITH_SCHEDULER } from '../../../shared/inside-node/testing.ts';
import { podOf, whyAbout } from '../testing.ts';

test.each<[string, string[], Partial<NodePods>, RegExp]>([
  ['its manifest is gone', [], {}, /^No manifest on dev-worker defines the static Pod etcd/],
  ['its manifest is broken', [], { manifests: [{ name: 'etcd.yaml', error: 'line 3' }] }, /rejects .* etcd: line 3/],
  ['the kubelet reads another folder', [], { manifestFolder: '/pods' }, /staticPodPath .* is \/pods/],
  ['its kubelet fails', [`kubelet/${NODE}`], {}, /^kubelet on dev-worker fails to start: .*root.crt/],
  ['it was switched off', [], { switchedOff: ['etcd'] }, /^etcd is stopped/],
])('on kind, etcd does not run because %s', async (_, alsoStopped, change, cause) => {
  const capabilities = {
    components: { list: () => ['etcd', ...alsoStopped].map((id) => ({ id, running: false })), inspect() {} },
    machines: { list: () => [{ name: NODE, role: 'control-plane', hasPower: true }], cuts: () => [] },
    nodeFacts: {
      pods: () => Promise.resolve({ ...WITH_SCHEDULER, ...change }),
      setup: () =>
        Promise.resolve({ ...SETUP, kubelet: { ...SETUP.kubelet, activity: 'failing', error: 'no root.crt' } }),
    },
  } as never;
  const { causes } = await whyAbout([podOf('web')], { provider: 'kind', capabilities });
  expect(causes.at(-1)?.summary).toMatch(cause);
});
