// What a healthy answer passes on about a container, each case in its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import {
  DELIVERY,
  denyAll,
  deployment,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
  type Manifest,
} from './testing.ts';

const CHECKED = 'This check sent no request, and being ready does not show that an app works.';
const ONLY_READY = `Deployment web is healthy: all its Pods are ready. ${CHECKED}`;
const ONLY_PORT = ONLY_READY.replace(CHECKED, `Container app last listened on port 80. ${CHECKED}`);

const configMap = (data: object): Manifest => manifest('ConfigMap', 'conf', { data });
const site = (body: string): Manifest => configMap({ 'a.conf': `server { listen 80; ${body} }` });
const mounting = (mountPath: string, container: object = {}): Manifest =>
  deployment(
    { volumeMounts: [{ name: 'v', mountPath }], ...container },
    { volumes: [{ name: 'v', configMap: { name: 'conf' } }] },
  );
const quietly = (command: string): object => script(`while true; do (${command}) >/dev/null 2>&1; sleep 10; done`);
const store = (port = 80): Manifest[] => [
  { kind: 'Pod', metadata: { name: 'store', labels: { app: 'store' } }, spec: podSpec() },
  manifest('Service', 'store', { spec: { selector: { app: 'store' }, ports: [{ port, targetPort: 80 }] } }),
];
const probed = (port: number): object => ({ livenessProbe: { httpGet: { port }, periodSeconds: 2 } });

const CASES: Record<string, Manifest[]> = {
  name: [deployment(quietly('wget -O- http://store')), service({ clusterIP: 'None', ports: [] })],
  nslookup: [deployment(quietly('nslookup cellar'))],
  searched: [...store(), deployment(quietly('wget -O- http://store.searched; nslookup store'))],
  port: [...store(81), deployment(quietly('wget -T 2 -O- http://store'))],
  dropped: [...store(), denyAll('Ingress'), deployment(script('wget -O- http://store >/dev/null 2>&1; sleep 9999'))],
  internet: [deployment(quietly('wget -O- http://www.example.org'))],
  many: [deployment(quietly('for name in a b c d e; do wget -O- http://$name; done'))],
  probe: [deployment({ readinessProbe: { exec: { command: ['sh', '-c', 'curl -s cellar; true'] } } })],
  file: [site('return 200 spring;'), mounting('/etc/nginx/conf.d')],
  added: [site(''), mounting('/etc/nginx/conf.d')],
  page: [configMap({ 'index.html': 'old' }), mounting('/usr/share/nginx/html'), service()],
  'other-key': [configMap({ a: '1', b: '1' }), mounting('/conf', script('cat /conf/a; sleep 9999'))],
  'read-again': [configMap({ a: '1' }), mounting('/conf', quietly('cat /conf/a'))],
  setting: [site('resolver 10.96.0.10;'), mounting('/etc/nginx/conf.d')],
  'same-setting': [site('resolver 10.96.0.10;'), mounting('/etc/nginx/conf.d')],
  'wrong-port': [deployment(probed(8080))],
  slow: [deployment({ ...script('sleep 20; httpd -f -p 8080'), ...probed(8080) })],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(2);
  await lab.run('clock pause');
  for (const [namespace, manifests] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(60);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function answer(namespace: string, target = 'deploy/web'): Promise<string> {
  const { verdict, summary } = await lab.why(`${target} -n ${namespace}`);
  return verdict === 'healthy' ? summary : `${verdict}: ${summary}`;
}
const said = (namespace: string, target?: string): ReturnType<typeof expect.poll<string>> =>
  expect.poll(() => answer(namespace, target), DELIVERY);

async function podIn(namespace: string): Promise<Pod> {
  const { items } = await lab.cluster.client.list({ group: '', version: 'v1', resource: 'pods', namespace });
  return items[0] as Pod;
}

async function exec(namespace: string, line: string): Promise<number> {
  const { spec, status } = await podIn(namespace);
  const id = status!.containerStatuses![0]!.containerID!.split('//')[1]!;
  const { engine } = lab.cluster.sim.nodes.find(({ config }) => config.name === spec?.nodeName)!;
  const running = engine.execSync(id, ['sh', '-c', line], 10);
  await lab.advance(5);
  return (await running).exitCode;
}

async function untilBackOff(namespace: string): Promise<void> {
  while (!(await podIn(namespace)).status?.containerStatuses?.[0]?.state?.waiting) await lab.advance(5);
}

it.each([
  ['nslookup', /^Deployment web is not counted.* could not look up the name cellar at its last try, \d+s ago\./],
  ['port', /^Deployment web is not counted.* could not connect to store:80 .* has no port 80\. It has port 81\./],
  ['dropped', /^Deployment web is not counted.* could not connect to store:80 .*NetworkPolicy deny/],
  ['internet', /^Deployment web is healthy.* www\.example\.org .* the simulator has no internet/],
  ['same-setting', /^Deployment web is healthy.* the nginx directive "resolver" is not simulated/],
])('passes on the fact of the case %s', (namespace, fact) => said(namespace).toMatch(fact));

it('says nothing of misses in the search list, or of a probe', async () => {
  await said('searched').toBe(ONLY_READY);
  await said('probe').toBe(ONLY_PORT);
});

it('tells every failed look-up', async () => {
  expect((await answer('many')).match(/could not look up/g)).toHaveLength(5);
});

it('tells of a name for the Pod and what is in front of it, until a try succeeds', async () => {
  const pod = `pod/${(await podIn('name')).metadata!.name}`;
  for (const target of [pod, 'deploy/web', 'service/web'])
    await said('name', target).toContain('look up the name store');
  expect(JSON.parse(await lab.run('why -n name --json'))).toMatchObject({ problems: [] });
  await lab.apply('name', ...store());
  await lab.advance(60);
  await said('name').toBe(ONLY_READY);
});

it('tells of a changed file until the program itself reads it again', async () => {
  expect(await lab.run('http web.page')).toContain('old');
  await lab.apply('file', site('return 200 autumn;'));
  await lab.apply('added', configMap({ 'a.conf': 'server { listen 80;  }', 'b.conf': 'server { listen 81; }' }));
  await lab.apply('page', configMap({ 'index.html': 'new' }));
  await lab.apply('other-key', configMap({ a: '1', b: '2' }));
  await lab.apply('read-again', configMap({ a: '2' }));
  await lab.apply('setting', site(''));
  await lab.advance(120);
  await said('added').toContain('/etc/nginx/conf.d (ConfigMap conf) changed after');
  await said('page').toBe(ONLY_PORT);
  await said('other-key').toBe(ONLY_READY);
  await said('read-again').toBe(ONLY_READY);
  expect(await exec('file', 'cat /etc/nginx/conf.d/a.conf; curl -s cellar; nginx -t')).toBe(0);
  await said('file').toMatch(
    /^Deployment web is not counted(?!.*cellar).* \/etc\/nginx\/conf.d\/a.conf \(ConfigMap conf\) changed/,
  );
  await said('setting').toContain('not simulated');
  for (const namespace of ['file', 'setting']) {
    expect(await exec(namespace, 'nginx -s reload')).toBe(0);
    await said(namespace).toBe(ONLY_PORT);
  }
}, 60_000);

it('names the port of a container between its restarts, and suggests a delay only for a late start', async () => {
  await untilBackOff('wrong-port');
  await said('wrong-port').toMatch(
    /^broken: .* The container last listened on port 80, not on 8080\. Its log ends with: /,
  );
  await untilBackOff('slow');
  await said('slow').toContain('add a startupProbe');
}, 60_000);
