import { expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { objectOf, podOf, whyAbout } from '../testing.ts';

const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name, uid: `${kind}/${name}` }] });
const requests = { resources: { requests: { cpu: '100m' } } };
const autoscaler = objectOf('HorizontalPodAutoscaler', 'web', {
  spec: {
    scaleTargetRef: { kind: 'ReplicaSet', name: 'web' },
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization' } } }],
  },
  status: { conditions: [{ type: 'ScalingActive', status: 'False', reason: 'FailedGetResourceMetric' }] },
});
const template = {
  metadata: { labels: { app: 'web', tier: 'front' } },
  spec: { containers: [{ name: 'app', ...requests }] },
};
const target = objectOf('ReplicaSet', 'web', { spec: { selector: { matchLabels: { app: 'web' } }, template } });
const own = (container: object): KubeObject => podOf('web', { container, metadata: ownedBy('ReplicaSet', 'web') });

test.each([
  [
    'also matches Pod cache-0 of StatefulSet cache,',
    [own(requests), podOf('cache-0', { metadata: ownedBy('StatefulSet', 'cache') })],
  ],
  ['also matches Pod debug,', [own(requests), podOf('debug')]],
  ['The older Pods of ReplicaSet web', [podOf('debug'), own({})]],
])('a missing request is traced to its Pod: %s', async (words, pods) => {
  const { causes } = await whyAbout([autoscaler, target, objectOf('StatefulSet', 'cache'), ...pods]);
  expect(causes.at(-1)?.summary).toContain(words);
});

test.each([
  [1, true],
  [0, false],
])('with %i ready Pods, an autoscaler whose target has a fault is healthy: %s', async (readyReplicas, healthy) => {
  const working = { ...autoscaler, status: {} };
  const failure = { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'refused' };
  const crashed = podOf('web', {
    container: requests,
    metadata: ownedBy('ReplicaSet', 'web'),
    status: { ready: false, restartCount: 5, state: { waiting: { reason: 'CrashLoopBackOff' } } },
  });
  const faulty = { ...target, status: { readyReplicas, conditions: [failure] } };
  expect((await whyAbout([working, faulty, crashed])).healthy).toBe(healthy);
});
