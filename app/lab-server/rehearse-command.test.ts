import { createServer, type AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Cluster } from '../cluster/cluster.ts';
import type { ScenarioResult } from '../contracts/explain/rehearsal.ts';
import { captureCluster } from '../explain/rehearsal/play.ts';
import { runLabCommand } from './lab-command.ts';
import { deployment, ingress, manifest, podSpec, service, TestLab, type Manifest } from './testing.ts';

const READY = { readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } };
const PRE_STOP = { lifecycle: { preStop: { sleep: { seconds: 2 } } } };
const DATABASE = [
  manifest('Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 6379 }] } }),
  {
    kind: 'Pod',
    metadata: { name: 'db', labels: { app: 'db' } },
    spec: podSpec({ image: 'redis:7' }, { nodeName: 'worker-2' }),
  },
];

const namespace = 'app';
let lab: TestLab;

beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

async function deploy(...manifests: Manifest[]): Promise<void> {
  await lab.apply(namespace, service(), ...manifests);
  await lab.advance(1);
  await lab.run('image add --all');
  await lab.advance(30);
}

async function rehearse(flags: string, target = 'service/web'): Promise<string> {
  const output = await lab.run(`rehearse ${target} -n ${namespace} --json --only ${flags}`);
  const { scenarios, assumptions } = JSON.parse(output) as { scenarios: ScenarioResult[]; assumptions: string[] };
  const [{ verdict, failed, sent, summary }] = scenarios as [ScenarioResult];
  return `${verdict} ${failed}/${sent}: ${summary} ${assumptions[0]}`;
}

test('finds the race of a rollout, the same each time, and leaves the cluster alone', async () => {
  await deploy(deployment(READY, {}, { replicas: 4 }));
  const { revision } = lab.cluster.sim.etcd;
  const first = await rehearse('rollout --rate 1');
  expect(first).toMatch(/^failed .*no preStop hook/);
  expect(lab.cluster.sim.etcd.revision).toBe(revision);
  await lab.advance(7.3);
  expect(await rehearse('rollout --rate 1')).toBe(first);

  await lab.apply(namespace, deployment({ ...READY, ...PRE_STOP }, {}, { replicas: 4 }));
  expect(await lab.run(`rehearse svc/web -n ${namespace} --only rollout --rate 1`)).toMatch(
    /SURVIVED +none failed.*before: \d+ failed/,
  );
});

test('two faults are both named with their shares, the longer outage first', async () => {
  await deploy(deployment({ image: 'shop:v1' }, {}, { replicas: 2 }), ingress());
  const output = await lab.run(`rehearse ingress/web -n ${namespace} --json --only rollout`);
  const [{ summary, advice, failed, evidence }] = (JSON.parse(output) as { scenarios: [ScenarioResult] }).scenarios;
  const shares = /no readiness probe.*explains (\d+) of.*second cause explains (\d+).*no preStop hook/.exec(summary);
  expect(Number(shares?.[1]) + Number(shares?.[2]), summary).toBe(failed);
  expect(advice).toMatch(/readiness probe.*preStop hook/);
  expect(evidence.map(({ text }) => text).join(' ')).toMatch(/Second cause: Port 80 closed.*Port 80 opened/);
});

test('neither a load balancer nor an Ingress hides that race', async () => {
  await deploy(deployment(READY), service({ type: 'LoadBalancer' }), ingress(80, { ingressClassName: 'nginx' }));
  expect(await rehearse('rollout')).toMatch(/^failed .*no preStop hook/);
  expect(await rehearse('rollout', 'ingress/web')).toMatch(/^failed .*no preStop hook/);
});

test('class nginx tries another endpoint, and its proxy survives the drain of any worker', async () => {
  const spec = podSpec({ image: 'registry.k8s.io/pause:3.10.2' }, { nodeName: 'control-plane' });
  const mute = { kind: 'Pod', metadata: { name: 'mute', labels: { app: 'web' } }, spec };
  await deploy(
    deployment({ ...READY, ...PRE_STOP }, {}, { replicas: 2 }),
    mute,
    ingress(80, { ingressClassName: 'nginx' }),
  );
  expect(await rehearse('drain', 'ingress/web')).toMatch(/^survived 0/);
});

test('a probe that no version passes is no protection from a broken one', async () => {
  await deploy(deployment());
  await lab.apply(namespace, deployment({ readinessProbe: { httpGet: { port: 81 } } }));
  expect(await rehearse('bad-release --rate 1')).toMatch(/^unknown .*current version.*port 81.*not all its Pods/);
});

test('a blocked drain and a stuck rollout are results', async () => {
  const budget = manifest('PodDisruptionBudget', 'strict', { spec: { minAvailable: 1, selector: {} } });
  await deploy(deployment(), budget, manifest('ResourceQuota', 'one', { spec: { hard: { pods: '1' } } }));
  expect(await rehearse('drain --rate 1')).toMatch(/^failed 0.*PodDisruptionBudget strict allows no eviction/);
  expect(await rehearse('rollout --rate 1')).toMatch(/^failed 0.*did not finish.*quota/i);
});

test('a stand-in starts slowly and needs its database in a rehearsal, and elsewhere when told to', async () => {
  const env = [{ name: 'CACHE_URL', value: 'redis://:secret@db/0' }];
  await deploy(deployment({ image: 'shop:v1', env, ...PRE_STOP }, { nodeName: 'control-plane' }), ...DATABASE);
  expect(await rehearse('rollout')).toMatch(
    /^failed .*no readiness probe.*starts in 5 s, exits on SIGTERM and needs db:6379/,
  );
  expect(await rehearse('drain --rate 1')).toMatch(/^failed .*Pod db was on worker-2/);

  await lab.apply(namespace, ingress());
  await lab.advance(2);
  expect(await lab.run(`why ingress/web -n ${namespace}`)).toContain('uses a stand-in');

  const { visitors } = lab.context.explanations;
  await lab.run(`traffic start svc/web -n ${namespace} --rate 20`);
  await lab.advance(1);
  expect(visitors.status.sent).toBeGreaterThan(10);
  expect(visitors.status.caveat).toContain('starts at once, exits on SIGTERM and needs no other Service');
  await lab.run('stand-in shop --needs auto --response 200ms');
  await lab.advance(4);
  expect(visitors.recent.at(-1)?.path.at(-1)).toBe(`pod/${namespace}/db`);
  await lab.cluster.client.delete({ group: '', version: 'v1', resource: 'pods', namespace }, 'db');
  await lab.advance(3);
  expect(await lab.run('traffic stop')).toMatch(
    /needs Service db, which has no endpoints.\nMedian response time: 2\d\d ms/,
  );
  expect(await rehearse('rollout --rate 1')).toMatch(/^unknown .*before anything has happened/);
});

test('a stand-in drops or finishes its open requests on SIGTERM, and fails an exec probe while it starts', async () => {
  const readinessProbe = { exec: { command: ['/app/health'] }, periodSeconds: 1 };
  await deploy(deployment({ image: 'reports:v1', readinessProbe, ...PRE_STOP }));
  await lab.run('stand-in reports:v1 --response 2.8s');
  expect(await rehearse('rollout')).toMatch(/^failed .*in the middle of requests/);
  await lab.run('stand-in reports:v1 --sigterm finish');
  expect(await rehearse('rollout')).toMatch(/^survived/);
});

test('load is unknown without the CPU time of a request', async () => {
  await deploy(deployment({ image: 'busy:v1', ...READY, resources: { limits: { cpu: '200m' } } }));
  expect(await rehearse('load --rate 1')).toMatch(/^unknown .*lab stand-in busy:v1 --cpu/);
});

test('stops when its caller has gone', async () => {
  await deploy(deployment());
  const gone = new AbortController();
  const caller = { signal: gone.signal, showProgress: () => gone.abort(new Error('gone')) };
  const answer = await runLabCommand(['rehearse', `service/${namespace}/web`], { ...lab.context, caller });
  expect(answer).toEqual({ code: 1, output: 'lab: gone\n' });
});

test('calls no webhook outside the copy', async () => {
  let calls = 0;
  const server = createServer((socket) => {
    calls++;
    socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const webhook = {
    name: 'own.example.com',
    clientConfig: { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}` },
    rules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['deployments'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  await deploy(deployment(), manifest('ValidatingWebhookConfiguration', 'own', { webhooks: [webhook] }));
  expect(await rehearse('rollout').finally(() => server.close())).toMatch(/^unknown .*calls nothing outside/);
  expect(calls).toBe(0);
});

test('is refused on a cluster that cannot be copied', () => {
  expect(() => captureCluster({ capability: () => undefined } as unknown as Cluster)).toThrow(
    'needs the simulated cluster',
  );
});

const REFUSED = [
  ['rehearse', 'usage: lab rehearse'],
  ['rehearse svc/none', 'Service none does not exist'],
  ['rehearse http://none.default', 'No Service, Ingress or HTTPRoute'],
  ['rehearse svc/web --only flood', 'Scenarios: rollout'],
  ['rehearse svc/web --rate 0', '--rate takes'],
  ['stand-in nginx:1.27 --start 5s', 'has a model of it'],
  ['stand-in mongo:7 --start 5', '--start takes'],
  ['stand-in mongo:7 --needs db:99999', '--needs takes'],
] as const;

test('refuses wrong arguments', async () => {
  for (const [line, message] of REFUSED) {
    const { code, output } = await runLabCommand(line.split(' '), lab.context);
    expect(output, line).toContain(message);
    expect(code, line).toBe(1);
  }
});
