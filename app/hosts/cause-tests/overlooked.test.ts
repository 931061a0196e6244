// What a rehearsal or the visitors could miss, and so report as healthy.
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ScenarioId } from '../../contracts/explain/rehearsal.ts';
import { whyFailed } from '../../explain/traffic/why-failed.ts';
import { deployment, manifest, podSpec, service, TestLab, type Manifest } from '../../lab-server/testing.ts';
import { LEAVES_SOON, manifestsOf, onNode, preStop, READY, type Change } from './design.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

async function deploy(...changes: Change[]): Promise<void> {
  await lab.apply('default', ...manifestsOf(...changes));
  await lab.advance(30);
}

const rehearse = (id: ScenarioId, target = 'service/web'): Promise<string> =>
  lab.run(`rehearse ${target} --only ${id} --rate 1`);

/** A second app, which has no preStop hook. */
function otherApp(name: string, container: object, port = 80, more: object = {}, kind = 'Deployment'): Manifest[] {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: podSpec(container) };
  return [
    manifest(kind, name, { spec: { selector: { matchLabels: labels }, template, ...more } }),
    manifest('Service', name, { spec: { selector: labels, ports: [{ port }] } }),
  ];
}

function ingressOf(backends: Record<string, string>, annotations = {}): Manifest {
  const paths = Object.entries(backends).map(([path, name]) => ({
    path,
    pathType: path.includes('(') ? 'ImplementationSpecific' : 'Prefix',
    backend: { service: { name, port: { number: 80 } } },
  }));
  const spec = { ingressClassName: 'nginx', rules: [{ http: { paths } }] };
  return { kind: 'Ingress', metadata: { name: 'web', annotations }, spec };
}

test('the node of cluster DNS is tried, although the app has no Pod there', async () => {
  const pinned = { spec: { template: { spec: { ...onNode('worker-2'), ...LEAVES_SOON } } } };
  await lab.apply('kube-system', manifest('Deployment', 'coredns', pinned));
  await deploy({ pod: { nodeName: 'control-plane' } });
  expect(await rehearse('node-loss')).toMatch(/FAILED.*\n +Cluster DNS was down.*coredns ran only on worker-2/);
  expect(await rehearse('drain')).toMatch(/FAILED.*\n +Cluster DNS was down.*nodeSelector/);
});

test('every path of an Ingress is played, or listed as not played', async () => {
  const ingress = ingressOf({ '/': 'web', '/index.html': 'api', '/missing': 'web' });
  await deploy({ objects: [...otherApp('api', READY), ingress] });
  const all = await rehearse('rollout', 'ingress/web');
  expect(all).toMatch(/FAILED.*\n +Requests for \S+\/index.html failed. Old Pods of Deployment api .*no preStop hook/);
  expect(all).toMatch(/missing was not played, because it fails already.*404/);
  const [address] = /http:\/\/[\d.]+/.exec(all)!;
  expect(await rehearse('rollout', address)).toMatch(/SURVIVED[^]*Not played: \S+index.html, \S+missing/);

  await lab.apply(
    'default',
    ingressOf({ '/api(/|$)(.*)': 'api' }, { 'nginx.ingress.kubernetes.io/rewrite-target': '/$2' }),
  );
  await lab.advance(3);
  expect(await rehearse('rollout', `${address}/api/`)).toMatch(/FAILED.*\n +Old Pods of Deployment api/);
});

test('a second database is no cure for a single one', async () => {
  const database = (replicas: number): Change => ({
    container: { image: 'shop:v1', command: undefined, env: [{ name: 'DB', value: 'db:6379' }] },
    pod: { nodeName: 'control-plane' },
    objects: otherApp(
      'db',
      { image: 'redis:7', ...preStop({ sleep: { seconds: 2 } }) },
      6379,
      { replicas },
      'StatefulSet',
    ),
  });
  await lab.run('image add shop:v1');
  await deploy(database(1));
  expect(await rehearse('drain')).toMatch(/StatefulSet db has one Pod[^]*helps only if the program replicates/);
  await deploy(database(2));
  expect(await rehearse('drain')).toMatch(/SURVIVED.*\n.*2 Pods of StatefulSet db each keep their own data/);
});

test.each([
  ['standard', /has the node affinity .*so the Pod can run only on worker-\d/],
  ['cloud-disk', /is (still )?attached to/],
])('a volume of class %s keeps its Pod from moving, for its own reason', async (storageClassName, reason) => {
  await moveToZone('one', 'worker-1', 'worker-2');
  const spec = { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await deploy({
    workload: { replicas: 1 },
    container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    objects: [manifest('PersistentVolumeClaim', 'data', { spec })],
  });
  expect(await rehearse('node-loss')).toMatch(reason);
});

function moveToZone(zone: string, ...nodes: string[]): Promise<void> {
  const labels = { 'topology.kubernetes.io/zone': zone };
  return lab.apply('default', ...nodes.map((name) => ({ kind: 'Node', metadata: { name, labels } })));
}

test('Pods on two nodes survive the loss of a zone only if the nodes are in two', async () => {
  await moveToZone('east', 'worker-1', 'worker-2');
  await deploy();
  expect(await rehearse('zone-loss')).toMatch(/FAILED.*\n +Zone east was lost.*ran only on worker-1, worker-2/);
  await moveToZone('west', 'worker-2');
  expect(await rehearse('zone-loss')).toMatch(/SURVIVED[^]*Only workers lose power/);
});

test('without evidence, only the symptom is reported', async () => {
  // The page appears late, which nothing records.
  const line = 'cd /usr/share/nginx/html; rm index.html; (sleep 6; echo hi >index.html) & exec nginx -g "daemon off;"';
  await deploy({
    container: { command: ['sh', '-c', line], readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } },
  });
  expect(await rehearse('rollout')).toMatch(/FAILED.*\n +Pod \S+ answers with HTTP 403. The cause is not known.\n/);
});

test('a result counts only for the Services that were rehearsed, and shows its times', async () => {
  await deploy({ objects: [...otherApp('api', READY), ingressOf({ '/': 'api' })] });
  const { rehearsals } = lab.context.explanations;
  const first = await rehearsals.start({ to: 'service/web' }, ['load']);
  const cancelled = expect(first.finished).rejects.toThrow('because another one was started');
  expect(await rehearse('rollout', 'ingress/web')).toMatch(
    /\d s +The deletion of Pod api-[^]*\d s +Port 80 closed[^]*\d s +The rules on .* dropped Pod api-/,
  );
  await cancelled;
  expect(await rehearsals.latestResult('rollout', 'service/default/api')).toMatchObject({ verdict: 'failed' });
  expect(await rehearsals.latestResult('rollout', 'service/default/web')).toBeUndefined();
  expect(await rehearsals.latestResult('rollout', 'http://api.default/orders')).toBeUndefined();
});

test.each(['ClusterIP', 'LoadBalancer'])('visitors of a deleted %s Service fail', async (type) => {
  await lab.apply('default', deployment(), service({ type }));
  await lab.advance(30);
  await lab.run('traffic start service/web');
  await lab.advance(2);
  const { visitors, why } = lab.context.explanations;
  expect(visitors.status.failed).toBe(0);
  await lab.cluster.client.delete({ group: '', version: 'v1', resource: 'services', namespace: 'default' }, 'web');
  await lab.advance(30);
  expect(visitors.status.failed).toBeGreaterThan(20);
  expect(whyFailed(visitors.recent.at(-1)!, why.lastKnown())?.because?.summary).toContain('Service web does not exist');
});
