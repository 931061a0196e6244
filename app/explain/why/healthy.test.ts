import { expect, test } from 'vitest';
import type { ContainersCapability } from '../../cluster/containers.ts';
import { objectOf, podOf, whyAbout } from './testing.ts';

const SERVICE = [
  objectOf('Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8000 }] } }),
  objectOf(
    'EndpointSlice',
    'web',
    { endpoints: [{ addresses: ['10.244.1.2'] }] },
    { labels: { 'kubernetes.io/service-name': 'web' } },
  ),
  podOf('one'),
];

function onKind(known: Partial<ContainersCapability>): Parameters<typeof whyAbout>[1] {
  const unknown = (): Promise<never> => Promise.reject(new Error('The node is off.'));
  return { provider: 'kind', capabilities: { containers: { sockets: unknown, hasTagMoved: unknown, ...known } } };
}

const listening = (address: string, port: number): ReturnType<typeof onKind> =>
  onKind({ sockets: () => Promise.resolve([{ address, port, protocol: 'tcp' }]) });

test.each([
  ['127.0.0.1', 8000, 'broken', 'listens on 127.0.0.1:8000 only'],
  ['::1', 8000, 'broken', 'listens on [::1]:8000 only'],
  ['0.0.0.0', 3000, 'broken', 'is 8000, but Pod one listens on port 3000'],
  ['::', 8000, 'healthy', 'listens on [::]:8000.'],
])('on kind, a Service whose Pod listens on %s, port %d, is %s', async (address, port, verdict, text) => {
  const diagnosis = await whyAbout(SERVICE, listening(address, port));
  expect(diagnosis.summary).toContain(text);
  expect(diagnosis.verdict).toBe(verdict);
});

test('a Pod that only it can reach gets a reservation', async () => {
  expect((await whyAbout([podOf('one')], listening('127.0.0.1', 80))).summary).toMatch(
    /unhealthy\. Note: .*127.0.0.1:80 only/,
  );
});

test('it says so when it has not seen the sockets', async () => {
  for (const surroundings of [onKind({}), { provider: 'context' } as const])
    expect((await whyAbout(SERVICE, surroundings)).summary).toContain('has not seen whether the program listens');
});

test('a fault of a Pod comes with the news that its image was built again', async () => {
  const sockets = () => Promise.resolve([{ address: '127.0.0.1', port: 8000, protocol: 'tcp' as const }]);
  const { causes } = await whyAbout(SERVICE, onKind({ sockets, hasTagMoved: () => Promise.resolve(true) }));
  expect(causes.at(-1)?.evidence?.join()).toContain('runs an older build of app:v1');
});

test('it notices a reused tag from the node, or from imageIDs that can be compared', async () => {
  const moved = onKind({ hasTagMoved: () => Promise.resolve(true) });
  expect((await whyAbout(SERVICE, moved)).summary).toContain('Pod one runs an older build of app:v1');
  const beside = async (imageID: string): Promise<string> =>
    (await whyAbout([...SERVICE, podOf('two', { status: { imageID } })], { provider: 'context' })).summary;
  expect(await beside('sha256:bb')).toContain('Pod one and Pod two run different builds of app:v1');
  for (const imageID of ['sha256:aa', 'r.example/app@sha256:bb']) expect(await beside(imageID)).not.toContain('Note:');
});

test.each([
  [undefined, /No controller has written its status/],
  [{ observedGeneration: -1 }, /No controller has reconciled it yet/],
  [{ conditions: [{ type: 'Ready', status: 'True', observedGeneration: 1 }] }, /its latest change yet/],
  [{ observedGeneration: 2, conditions: [{ type: 'Seen', observedGeneration: 1 }] }, /for this kind\.$/],
  [{ observedGeneration: 'f3a' }, /for this kind\.$/],
])('a custom resource of generation 2 with the status %j', async (status, summary) => {
  const versions = [{ name: 'v1', subresources: { status: {} } }];
  const spec = { group: 'a.example', names: { kind: 'Site', plural: 'sites' }, versions };
  const site = objectOf('Site', 'shop', { apiVersion: 'a.example/v1', status }, { generation: 2 });
  expect((await whyAbout([site, objectOf('CustomResourceDefinition', 'sites', { spec })])).summary).toMatch(summary);
});
