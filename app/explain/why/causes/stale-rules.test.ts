import { expect, test } from 'vitest';
import { LONG_AGO, objectOf, podOf, whyAbout } from '../testing.ts';

const ruleTo = (address: string) => [
  { protocol: 'TCP', address: '10.96.0.5', port: 80, endpoints: [{ address, port: 80 }] },
];

test.each([
  ['match', ruleTo('10.244.1.2'), LONG_AGO, 'healthy'],
  ['have differed for long', ruleTo('10.244.1.9'), LONG_AGO, 'unknown'],
  ['have only just come to differ', ruleTo('10.244.1.9'), undefined, 'healthy'],
  ['cannot be read', { unreadable: 'The node does not answer.' }, LONG_AGO, 'healthy'],
])('on kind, with a running kube-proxy and rules that %s', async (_, rules, changedAt, verdict) => {
  const slice = { ports: [{ port: 80 }], endpoints: [{ addresses: ['10.244.1.2'] }] };
  const managedFields = [{ time: changedAt ?? new Date().toISOString() }];
  const objects = [
    objectOf('Service', 'web', { spec: { clusterIP: '10.96.0.5', ports: [{ port: 80 }] } }),
    objectOf('EndpointSlice', 'web', slice, { labels: { 'kubernetes.io/service-name': 'web' }, managedFields }),
    podOf('kube-proxy', { metadata: { namespace: 'kube-system', labels: { 'k8s-app': 'kube-proxy' } } }),
  ];
  const capabilities = { nodeFacts: { network: () => Promise.resolve({ rules, isProxyRunning: true }) } as never };
  expect(await whyAbout(objects, { provider: 'kind', capabilities })).toMatchObject({ verdict });
});
