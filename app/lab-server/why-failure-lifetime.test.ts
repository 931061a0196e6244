// How long a seen failure colours an object. Each case has its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { Pod, Service } from '../contracts/k8s/index.ts';
import { toneOf } from '../shared/diagnosis-tone.ts';
import {
  DELIVERY,
  deployment,
  ingress,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
  type Manifest,
} from './testing.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };
const SERVICES = { group: '', version: 'v1', resource: 'services' };
const POLICIES = { group: 'networking.k8s.io', version: 'v1', resource: 'networkpolicies' };

/** Its page /cgi-bin/orders needs Service db, fails as long as /tmp/broken exists, and is slow with /tmp/slow. */
const ORDERS = `#!/bin/sh
fail() { echo "error: $1" >&2; printf 'Status: 503\\r\\n\\r\\n%s' "$1"; exit; }
[ ! -f /tmp/slow ] || sleep 25
[ ! -f /tmp/broken ] || fail "out of ink"
nc -z -w 1 db 6379 || fail "could not connect to db:6379"
printf 'Content-Type: text/plain\\r\\n\\r\\nok'`;
const SERVE = 'mkdir -p /w/cgi-bin; cd /w; echo hi >index.html; echo "$ORDERS" >cgi-bin/orders; chmod +x cgi-bin/*';
const shop = (first = 'true'): Manifest[] => [
  deployment({ ...script(`${first}; ${SERVE}; httpd -f -p 80 -h /w`), env: [{ name: 'ORDERS', value: ORDERS }] }),
  service(),
];
const podNamed = (name: string, container: object): Manifest => ({
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: podSpec(container),
});
const DB_POD = podNamed('db', { image: 'redis:7' });
const DB_SERVICE = manifest('Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 6379 }] } });
const DB = [DB_POD, DB_SERVICE];
const BROKEN_SHOP = [...shop('touch /tmp/broken'), ...DB];
const IDLE = script('sleep 99999');
const admitting = (app: string): Manifest =>
  manifest('NetworkPolicy', 'deny', {
    spec: {
      podSelector: { matchLabels: { app: 'web' } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app } } }] }],
    },
  });
const GUARDED = [deployment(), service(), podNamed('friend', IDLE), podNamed('stranger', IDLE), admitting('friend')];
const SLOW = deployment({ readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 40 } });

function routeOf(namespace: string, ...paths: string[]): Manifest {
  const backend = { service: { name: 'web', port: { number: 80 } } };
  const http = { paths: paths.map((path) => ({ path, pathType: 'Prefix', backend })) };
  return ingress(80, { ingressClassName: 'nginx', rules: [{ host: `${namespace}.example`, http }] });
}

const WITHOUT_INDEX = [
  manifest('ConfigMap', 'site', { data: { 'home.html': 'hi' } }),
  deployment(
    { volumeMounts: [{ name: 'v', mountPath: '/usr/share/nginx/html' }] },
    { volumes: [{ name: 'v', configMap: { name: 'site' } }] },
  ),
  service(),
];

const CASES: Record<string, Manifest[]> = {
  'by-container': GUARDED,
  'policy-deleted': GUARDED,
  'wrong-repair': GUARDED,
  'by-check': BROKEN_SHOP,
  'by-visitors': BROKEN_SHOP,
  'by-forward': BROKEN_SHOP,
  'by-route': [...BROKEN_SHOP, routeOf('by-route', '/')],
  'by-gateway': [
    ...BROKEN_SHOP,
    manifest('Gateway', 'door', {
      spec: { gatewayClassName: 'orrery', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] },
    }),
    manifest('HTTPRoute', 'web', {
      spec: {
        parentRefs: [{ name: 'door' }],
        hostnames: ['by-gateway.example'],
        rules: [{ backendRefs: [{ name: 'web', port: 80 }] }],
      },
    }),
  ],
  'by-pod-ip': BROKEN_SHOP,
  'path-changed': [deployment(), service(), routeOf('path-changed', '/shop')],
  'page-comes': WITHOUT_INDEX,
  'same-cause': WITHOUT_INDEX,
  'one-replica': [deployment({}, {}, { replicas: 2 }), service()],
  'too-slow': [...shop('touch /tmp/slow'), ...DB],
  local: [deployment(), service({ type: 'NodePort', externalTrafficPolicy: 'Local' })],
  'other-page': BROKEN_SHOP,
  replaced: BROKEN_SHOP,
  'of-visitors': BROKEN_SHOP,
  rewound: BROKEN_SHOP,
  'db-comes': [...shop(), DB_SERVICE],
  'name-comes': shop(),
  'only-check': GUARDED,
  'check-needs-db': shop(),
  mistakes: [
    deployment(
      { volumeMounts: [{ name: 'v', mountPath: '/usr/share/nginx/html/uploads' }] },
      { volumes: [{ name: 'v', emptyDir: {} }] },
    ),
    service(),
    ...DB,
  ],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(2);
  for (const [namespace, manifests] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(60);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function answer(namespace: string, target: string): Promise<string> {
  const diagnosis = await lab.why(`${target} -n ${namespace}`);
  return `${toneOf(diagnosis)}: ${diagnosis.summary}`;
}
const said = (namespace: string, target = 'service/web'): ReturnType<typeof expect.poll<string>> =>
  expect.poll(() => answer(namespace, target), DELIVERY);
const FORGOTTEN = /^good: (?!.*(latest request|logging))/;
const PAST = /^good: .*latest request .*cause is gone, and nothing has been tried since/;

/** Skips the time for which a request may wait. */
async function skipping<T>(request: Promise<T>): Promise<T> {
  let isOver = false;
  const result = request.finally(() => (isOver = true));
  while (!isOver) await lab.advance(1);
  return result;
}
const request = (line: string): Promise<string> => skipping(lab.run(`http ${line}`));
const check = (url: string, pod?: string): Promise<number | undefined> =>
  skipping(
    lab.cluster
      .capability('inside')
      .get(url, { silent: true, pod })
      .then(({ code }) => code)
      .catch(() => undefined),
  );

async function podOf(namespace: string, app: string): Promise<Pod> {
  const { items } = await lab.cluster.client.list({ ...PODS, namespace }, { labelSelector: `app=${app}` });
  return items[0] as Pod;
}

/** As a probe's or hook's command would, so that it is no request of the learner. */
async function runIn(namespace: string, app: string, line: string): Promise<void> {
  const { spec, status } = await podOf(namespace, app);
  const id = status!.containerStatuses![0]!.containerID!.split('//')[1]!;
  const { engine } = lab.cluster.sim.nodes.find(({ config }) => config.name === spec?.nodeName)!;
  expect((await skipping(engine.execSync(id, ['sh', '-c', line], 10))).exitCode).toBe(0);
}

async function failOrders(namespace: string, host = `web.${namespace}`): Promise<void> {
  for (let turn = 0; turn < 3; turn++) expect(await request(`${host}/cgi-bin/orders`)).toContain('HTTP 503');
}

async function blockStranger(namespace: string): Promise<void> {
  await request(`web.${namespace} ${namespace}/stranger`);
  await said(namespace).toMatch(/^warning: .*NetworkPolicy blocked the connection.*no rule allows/);
}

it('ends when a container succeeds by the same Service', async () => {
  await blockStranger('by-container');
  await runIn('by-container', 'friend', 'wget -qO- web');
  await said('by-container').toMatch(FORGOTTEN);
});

it('is told as past once the policy is deleted', async () => {
  await blockStranger('policy-deleted');
  await lab.cluster.client.delete({ ...POLICIES, namespace: 'policy-deleted' }, 'deny');
  await lab.advance(5);
  await said('policy-deleted').toMatch(PAST);
});

it('outlasts a wrong repair, and a new Pod behind the same policy', async () => {
  await blockStranger('wrong-repair');
  await lab.apply('wrong-repair', admitting('web'), deployment({ image: 'nginx:1.26' }));
  await lab.advance(60);
  await said('wrong-repair').toMatch(/^warning: .*latest request/);
});

it.each([
  ['by-check', () => check('http://web.by-check/cgi-bin/orders')],
  ['by-forward', () => runIn('by-forward', 'web', 'wget -qO- 127.0.0.1/cgi-bin/orders')],
  [
    'by-visitors',
    async () => {
      lab.context.explanations.visitors.start({ to: 'http://web.by-visitors/cgi-bin/orders' });
      await lab.advance(3);
      lab.context.explanations.visitors.stop();
    },
  ],
])('ends with its log lines after a success %s', async (namespace, succeed) => {
  await failOrders(namespace);
  await runIn(namespace, 'web', 'rm /tmp/broken');
  await said(namespace, 'deploy/web').toMatch(/^warning: .*answered with HTTP 503.*keeps logging an error/);
  await succeed();
  for (const target of ['service/web', 'deploy/web']) await said(namespace, target).toMatch(FORGOTTEN);
});

it.each([
  ['by-route', 'ingress/web'],
  ['by-gateway', 'httproute/web'],
])('ends at a route and behind it when a request succeeds through it: %s', async (namespace, route) => {
  await failOrders(namespace, `${namespace}.example`);
  await said(namespace, route).toMatch(/^warning: .* web for \/cgi-bin\/orders failed/);
  await runIn(namespace, 'web', 'rm /tmp/broken');
  expect(await request(`${namespace}.example/cgi-bin/orders`)).toContain('HTTP 200');
  for (const target of [route, 'service/web', 'deploy/web']) await said(namespace, target).toMatch(FORGOTTEN);
});

it('is past once the rule whose path the app lacked has got another path', async () => {
  expect(await request('path-changed.example/shop')).toContain('HTTP 404');
  await said('path-changed').toMatch(/^warning: .*latest request/);
  await lab.apply('path-changed', routeOf('path-changed', '/'));
  for (const target of ['ingress/web', 'service/web', 'deploy/web']) await said('path-changed', target).toMatch(PAST);
});

it('ends for a request to a Pod’s address when the same page works through the Service', async () => {
  await failOrders('by-pod-ip', (await podOf('by-pod-ip', 'web')).status!.podIP);
  await said('by-pod-ip', 'deploy/web').toMatch(/^warning: .*latest request/);
  await runIn('by-pod-ip', 'web', 'rm /tmp/broken');
  expect(await check('http://web.by-pod-ip/cgi-bin/orders')).toBe(200);
  await said('by-pod-ip', 'deploy/web').toMatch(FORGOTTEN);
});

it('is past once the cause that its log line named is gone', async () => {
  for (let turn = 0; turn < 3; turn++) expect(await request('web.page-comes')).toContain('HTTP 403');
  await said('page-comes').toMatch(/^bad: .*index\.html/);
  await lab.apply('page-comes', manifest('ConfigMap', 'site', { data: { 'index.html': 'hi' } }));
  await lab.advance(90);
  for (const target of ['service/web', 'deploy/web']) await said('page-comes', target).toMatch(PAST);
}, 60_000);

it('outlasts the success of another page, and its log lines outlast the wait', async () => {
  await failOrders('other-page');
  expect(await request('web.other-page')).toContain('HTTP 200');
  await lab.advance(120);
  await said('other-page', 'deploy/web').toMatch(/^warning: .*HTTP 503.*keeps logging an error: error: out of ink/);
}, 60_000);

it('is told as past once the Pod that answered is gone, and says whether anybody has tried since', async () => {
  await failOrders('replaced');
  await lab.cluster.client.delete({ ...PODS, namespace: 'replaced' }, (await podOf('replaced', 'web')).metadata!.name!);
  await lab.advance(45);
  for (const target of ['service/web', 'deploy/web'])
    await said('replaced', target).toMatch(/^good: .*Pod web-\S+ is gone .*nothing has been tried since/);
  expect(await check('http://web.replaced/cgi-bin/orders')).toBe(503);
  await said('replaced').toMatch(/^good: .*no request has succeeded since/);
  await failOrders('replaced');
  await said('replaced').toMatch(/^warning: /);
});

it('outlasts a new Pod for which the same cause holds, and ends with that cause', async () => {
  expect(await request('web.same-cause')).toContain('HTTP 403');
  await lab.cluster.client.delete(
    { ...PODS, namespace: 'same-cause' },
    (await podOf('same-cause', 'web')).metadata!.name!,
  );
  await lab.advance(45);
  const { name } = (await podOf('same-cause', 'web')).metadata!;
  for (const target of ['service/web', 'deploy/web', `pod/${name}`])
    await said('same-cause', target).toMatch(new RegExp(`^warning: .*still there for Pod ${name}.*has no index.html`));
  await lab.apply('same-cause', manifest('ConfigMap', 'site', { data: { 'index.html': 'hi' } }));
  await said('same-cause').toMatch(/^good: /);
}, 60_000);

it('outlasts the success of another replica, until something has been changed', async () => {
  const { items } = await lab.cluster.client.list<Pod>({ ...PODS, namespace: 'one-replica' });
  const broken = `pod/${items[0]!.metadata!.name}`;
  const requestOther = async (): Promise<void> => expect(await check(`http://${items[1]!.status!.podIP}`)).toBe(200);
  await runIn('one-replica', 'web', 'rm /usr/share/nginx/html/index.html');
  while (!(await request('web.one-replica')).includes('HTTP 403'));
  await lab.apply('one-replica', podNamed('client', IDLE));
  await requestOther();
  await said('one-replica').toMatch(/^warning: .*A request to Service web failed.*only other Pods have answered/);
  await said('one-replica', broken).toMatch(/^warning: .*The latest request to Pod/);
  await lab.apply('one-replica', manifest('ConfigMap', 'settings'));
  await requestOther();
  for (const target of ['service/web', broken]) await said('one-replica', target).toMatch(FORGOTTEN);
}, 60_000);

it('ends when visitors who ask by name are answered again', async () => {
  const { visitors } = lab.context.explanations;
  await lab.apply('by-name', SLOW, service());
  await lab.advance(20);
  await expect.poll(() => lab.context.explanations.objects.list('Service', 'by-name'), DELIVERY).toHaveLength(1);
  visitors.start({ to: 'service/by-name/web' });
  await lab.advance(3);
  expect(visitors.status.failed).toBeGreaterThan(0);
  await lab.advance(60);
  visitors.stop();
  await said('by-name').toMatch(FORGOTTEN);
}, 60_000);

it('outlasts the answer that came after its client had given up', async () => {
  expect(await request('web.too-slow/cgi-bin/orders')).not.toContain('HTTP 200');
  await lab.advance(30);
  await said('too-slow').toMatch(/^warning: .*latest request .*did not respond/);
});

it('does not say of a Service that it had no endpoints, where only one node lacked them', async () => {
  const nodePort = (await lab.cluster.client.get<Service>({ ...SERVICES, namespace: 'local' }, 'web'))!.spec!.ports![0]!
    .nodePort!;
  const { hostIP } = (await podOf('local', 'web')).status!;
  const other = lab.cluster.sim.nodes.find(
    ({ config }) => config.role === 'worker' && config.address !== hostIP,
  )!.config;
  expect(await request(`${other.address}:${nodePort} internet`)).not.toContain('HTTP 200');
  await said('local').toMatch(
    new RegExp(`^warning: .*had endpoints, but its rule on ${other.name} had none.*externalTrafficPolicy: Local`),
  );
});

it('outlasts the visitors who saw it', async () => {
  lab.context.explanations.visitors.start({ to: 'http://web.of-visitors/cgi-bin/orders' });
  await lab.advance(3);
  lab.context.explanations.visitors.stop();
  await said('of-visitors').toMatch(/^warning: .*latest request .*HTTP 503/);
});

it.each([
  ['db-comes', [DB_POD]],
  ['name-comes', DB],
])('is past, with its log lines and connection, once the database is there: %s', async (namespace, missing) => {
  await failOrders(namespace);
  await said(namespace, 'deploy/web').toMatch(/^(bad|warning): /);
  await lab.apply(namespace, ...missing);
  await lab.advance(20);
  for (const target of ['service/web', 'deploy/web']) await said(namespace, target).toMatch(PAST);
});

it('is past after a request that came too early, by every way in', async () => {
  const ways = { 'early-ip': 'ClusterIP', 'early-node': 'NodePort', 'early-lb': 'LoadBalancer' };
  for (const [namespace, type] of Object.entries(ways)) await lab.apply(namespace, SLOW, service({ type }));
  await lab.apply('early-route', SLOW, service(), routeOf('early-route', '/'));
  await lab.advance(20);
  const read = (namespace: string): Promise<Service | undefined> =>
    lab.cluster.client.get({ ...SERVICES, namespace }, 'web');
  const nodePort = (await read('early-node'))!.spec!.ports![0]!.nodePort!;
  const node = (await podOf('early-node', 'web')).status!.hostIP!;
  const balancer = (await read('early-lb'))!.status!.loadBalancer!.ingress![0]!.ip!;
  for (const line of ['web.early-ip', `${node}:${nodePort} internet`, `${balancer} internet`, 'early-route.example'])
    expect(await request(line)).not.toContain('HTTP 200');
  await lab.advance(60);
  for (const namespace of Object.keys(ways)) await said(namespace).toMatch(PAST);
  await said('early-ip').toContain('had no endpoints');
  await said('early-route', 'ingress/web').toMatch(PAST);
  for (const url of ['web.early-ip', `${node}:${nodePort}`, balancer]) expect(await check(`http://${url}`)).toBe(200);
  for (const namespace of Object.keys(ways)) await said(namespace).toMatch(FORGOTTEN);
}, 60_000);

it('says nothing against a Service for the mistakes of its client', async () => {
  await request('web.mistakes:81');
  await request('db.mistakes:6379');
  for (let turn = 0; turn < 3; turn++) expect(await request('web.mistakes/uploads/')).toContain('HTTP 403');
  for (const target of ['service/web', 'deploy/web', 'service/db']) await said('mistakes', target).toMatch(FORGOTTEN);
});

it('colours nothing for the request of a check, except for what the app then fails to do', async () => {
  expect(await check('http://web.only-check', 'only-check/stranger')).toBeUndefined();
  await said('only-check').toMatch(FORGOTTEN);
  expect(await check('http://web.check-needs-db/cgi-bin/orders')).toBe(503);
  await said('check-needs-db', 'deploy/web').toMatch(/^(warning|bad): (?!.*latest request).*\bdb\b/);
});

it('is forgotten when the cluster goes back', async () => {
  await lab.run('snapshot save before');
  expect(await request('web.rewound/cgi-bin/orders')).toContain('HTTP 503');
  await said('rewound').toMatch(/^warning: /);
  await lab.run('back before');
  await lab.advance(10);
  await said('rewound').toMatch(FORGOTTEN);
}, 60_000);
