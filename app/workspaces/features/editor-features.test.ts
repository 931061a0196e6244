import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { RealClock } from '../../base/clock/index.ts';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { fetchPage } from '../../explain/preview/fetch-page.ts';
import { listPreviewTargets } from '../../explain/preview/targets.ts';
import { ClusterSchemas } from '../../explain/schemas/cluster-schemas.ts';
import { SimProvider } from '../../sim/provider/sim-provider.ts';

const MANIFESTS = `
{ apiVersion: v1, kind: Pod, metadata: { name: web, labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }
---
{ apiVersion: v1, kind: Service, metadata: { name: db }, spec: { ports: [{ port: 6379 }] } }
---
{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  rules:
    - host: shop.example
      http: { paths: [{ path: /, pathType: Exact, backend: { service: { name: web, port: { number: 80 } } } }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: web }
spec: { gatewayClassName: orrery, listeners: [{ name: http, protocol: HTTP, port: 8080 }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: web }
spec: { parentRefs: [{ name: web }], hostnames: ['*.shop.example'], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }
`;

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-preview-'));
const cluster = new SimProvider({
  kubeconfigPath: path.join(folder, 'kubeconfig'),
  workers: 1,
  seed: 1,
  clock: new RealClock(),
});
const targetOf = async (kind: string) =>
  (await listPreviewTargets(cluster.client)).find(({ object }) => object.kind === kind)!;

beforeAll(async () => {
  await cluster.start({ report() {} }, new AbortController().signal);
  await cluster.capability('time').advance(30_000);
  for (const document of parseAllDocuments(MANIFESTS)) {
    const object = document.toJS() as { apiVersion: string; kind: string };
    const resource = await cluster.client.resolveKind(object.apiVersion, object.kind);
    await cluster.client.create({ ...resource, namespace: 'default' }, object);
  }
  await cluster.capability('time').advance(60_000);
}, 120_000);
beforeEach(() => void setDisposableTracker(undefined));
afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

test('the preview offers the learner’s entry points, web ports first, and no system Service', async () => {
  const hosts = (await listPreviewTargets(cluster.client)).map(({ host }) => host);
  expect(hosts).toEqual(['shop.example', 'www.shop.example:8080', 'web.default', 'db.default:6379']);
});

test.each(['Service', 'Ingress', 'Gateway'])('a page behind a %s names the Pod that answered', async (kind) => {
  const page = await fetchPage(cluster, await targetOf(kind), '/');
  expect(page).toMatchObject({ code: 200, contentType: 'text/html', pod: { namespace: 'default', name: 'web' } });
});

test('an answer from the proxy itself names no Pod', async () => {
  expect(await fetchPage(cluster, await targetOf('Ingress'), '/other')).toMatchObject({ code: 404, pod: undefined });
});

test('a name that does not resolve points to the cluster’s DNS', async () => {
  const target = { ...(await targetOf('Service')), address: 'missing.default' };
  await expect(fetchPage(cluster, target, '/')).rejects.toMatchObject({ remedy: expect.stringContaining('CoreDNS') });
});

test('a request to a port that does not serve HTTP ends', async () => {
  const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
  const time = cluster.capability('time');
  await cluster.client.create(pods, {
    metadata: { name: 'db' },
    spec: { containers: [{ name: 'db', image: 'redis' }] },
  });
  await time.advance(60_000);
  const pod = await cluster.client.get<{ status: { podIP: string } }>(pods, 'db');
  const target = { ...(await targetOf('Service')), address: `${pod!.status.podIP}:6379` };
  const failure = fetchPage(cluster, target, '/').catch((error: Error) => error.message);
  await time.advance(30_000);
  expect(await failure).toBe('connected, but got no HTTP response within 20 s');
});

test('schemas cover built-in kinds and CRDs', async () => {
  const schemas = new ClusterSchemas(() => cluster.client);
  const pod = { apiVersion: 'v1', kind: 'Pod' };
  const route = { apiVersion: 'gateway.networking.k8s.io/v1', kind: 'HTTPRoute' };
  expect(await schemas.kinds()).toEqual(expect.arrayContaining([pod, route]));
  expect(Object.keys((await schemas.schemaOf(pod))!.definitions)).toContain(
    '#/components/schemas/io.k8s.api.core.v1.Probe',
  );
  expect((await schemas.schemaOf(route))?.root.properties?.['spec']?.properties).toHaveProperty('parentRefs');
  expect(await schemas.schemaOf({ apiVersion: 'v1', kind: 'Deployment' })).toBeUndefined();
});
