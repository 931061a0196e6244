// What the learner sends from a Pod with the real kubectl, as the traffic layer gets it.
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { TrafficView } from '../contracts/explain/traffic.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { trafficView } from '../explain/traffic/traffic-view.ts';
import { trafficFeature } from '../workspaces/features/traffic-feature.ts';
import {
  DELIVERY,
  denyAll,
  deployment,
  ingress,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
} from '../lab-server/testing.ts';

const KUBECTL = path.resolve('.cache/tools', process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');

let lab: TestLab;
let feature: ReturnType<typeof trafficFeature>;
beforeAll(async () => {
  lab = await TestLab.start();
  const client = manifest('Pod', 'client', { spec: podSpec(script('sleep 100000')) });
  const closed = { ...service({ ports: [{ port: 80, targetPort: 81 }] }), metadata: { name: 'closed' } };
  const empty = { ...service({ selector: { app: 'wbe' } }), metadata: { name: 'empty' } };
  await lab.apply('shop', deployment(), service(), closed, empty, client);
  await lab.apply('walled', client, denyAll('Egress'));
  await lab.advance(30);
  lab.cluster.capability('time').setSpeed(5);
  feature = trafficFeature({ ...lab.context, clock: new RealClock(), push() {} });
}, 120_000);
afterAll(async () => {
  await feature.dispose?.();
  await lab.close();
});
// The tests share one cluster.
beforeEach(() => {
  setDisposableTracker(undefined);
  lab.context.explanations.latestRequest.forget();
});

const view = (): Promise<TrafficView> => trafficView(lab.context.explanations);

/** Whether it succeeded. */
function kubectl(line: string): Promise<boolean> {
  const env = { HOME: lab.folder, KUBECONFIG: lab.cluster.kubeconfigPath };
  return promisify(execFile)(KUBECTL, line.split(' '), { env }).then(
    () => true,
    () => false,
  );
}

test.each([
  ['wget -qO- web', true, 'visitors rules pod', /^Pod client looked up web and got HTTP 200 from Pod web-/],
  ['wget -qO- web/missing', false, 'visitors rules pod', /its request failed\. Pod web-\S+ answers with HTTP 404/],
  ['wget -qO- closed', false, 'visitors rules pod', /refuses connections on port 81/],
  ['wget -qO- empty', false, 'visitors rules', /has no endpoints/],
  ['wget -qO- wbe', false, 'visitors dns', /could not look up wbe\. DNS does not know that name/],
  ['wget -qO- example.com', false, 'visitors dns', /the simulator has no internet/],
  ['nslookup web.shop.svc.cluster.local', true, 'visitors dns', /looked up web\.shop\.svc\.cluster\.local: 10\./],
  ['nc -z web 80', true, 'visitors rules pod', /connected to Pod web-/],
])('%s is drawn as far as it got', async (command, succeeds, stations, summary) => {
  expect(await kubectl(`exec -n shop client -- ${command}`)).toBe(succeeds);
  const { request, map } = await view();
  expect(request?.summary).toMatch(summary);
  expect(request?.failure === undefined).toBe(succeeds);
  expect(request?.path.map((id) => id.split('/')[0]).join(' ')).toBe(stations);
  expect(map?.stations.map(({ id }) => id)).toEqual(expect.arrayContaining([...request!.path, 'dns']));
});

async function webAddress(): Promise<string> {
  const { objects } = await lab.context.explanations.why.investigation();
  return objects.list<Pod>('Pod', 'shop').find(({ metadata }) => metadata.name.startsWith('web-'))!.status!.podIP!;
}

async function expectDrawn(stations: string, summary: RegExp): Promise<void> {
  const { request, map } = await view();
  expect(request?.summary).toMatch(summary);
  expect(request?.path.map((id) => id.split('/')[0]).join(' ')).toBe(stations);
  expect(map?.stations.map(({ id }) => id)).toEqual(expect.arrayContaining([...request!.path]));
}

test.each([
  ['shop', 'ping -c 1', /^Pod client got a reply from Pod web-\S+ at 10\./],
  ['shop', 'traceroute -n', /^Pod client got a reply from Pod web-/],
  ['walled', 'ping -c 1 -W 1', /^Pod client got no reply from Pod web-.* A NetworkPolicy/],
])('in %s, %s is drawn from Pod to Pod', async (namespace, command, summary) => {
  await kubectl(`exec -n ${namespace} client -- ${command} ${await webAddress()}`);
  await expectDrawn('visitors pod', summary);
});

test.each([
  ['web.shop worker-1', 'visitors rules pod', /^Node worker-1 got HTTP 200 from Pod web-/],
  ['ADDRESS', 'visitors pod', /^Node worker-2 got HTTP 200 from Pod web-/],
  ['web shop/client', 'visitors rules pod', /^Pod client got HTTP 200/],
  ['web.shop --trace', 'visitors rules pod', /got HTTP 200/],
  ['empty.shop', 'visitors rules', /has no endpoints/],
  ['wbe.shop', 'visitors', /could not look up wbe/],
])('lab http %s is drawn as far as it got', async (words, stations, summary) => {
  await Promise.allSettled([lab.run(`http ${words.replace('ADDRESS', await webAddress())}`)]);
  await expectDrawn(stations, summary);
});

test('the map stays with the Service of a request that is forgotten', async () => {
  for (const name of ['empty', 'web']) {
    await Promise.allSettled([lab.run(`http ${name}.shop`)]);
    await view();
    lab.context.explanations.latestRequest.forget();
    expect((await view()).target?.to).toBe(`service/shop/${name}`);
  }
});

test('lab http hides running visitors only when it goes elsewhere, and the request of a check is not drawn', async () => {
  const { visitors } = lab.context.explanations;
  const target = { to: 'service/shop/web' };
  visitors.start(target);
  await lab.run('http web.shop');
  expect((await view()).request).toBeUndefined();
  await lab.run(`http ${await webAddress()}`);
  await expectDrawn('visitors pod', /got HTTP 200/);
  await lab.run('http web.shop');
  expect((await view()).request).toBeUndefined();
  visitors.select(target);
  await lab.cluster.capability('inside').get('http://web.shop', { silent: true });
  expect((await view()).request).toBeUndefined();
});

test('a policy stops the request at DNS, and after an opening for DNS, at the Service', async () => {
  const request = (): Promise<boolean> => kubectl('exec -n walled client -- wget -qO- -T 3 web.shop');
  expect(await request()).toBe(false);
  expect((await view()).request).toMatchObject({ path: [expect.anything(), 'dns'], failure: { blocked: 'egress' } });

  const egress = [{ ports: [{ protocol: 'UDP', port: 53 }] }];
  await lab.apply('walled', manifest('NetworkPolicy', 'dns', { spec: { podSelector: {}, egress } }));
  await expect.poll(async () => (await view()).request, DELIVERY).toBeUndefined();
  await lab.advance(5);
  expect(await request()).toBe(false);
  const { request: second, map } = await view();
  expect(second?.summary).toMatch(/looked up web.shop, but .* A NetworkPolicy keeps the client from connecting/);
  expect(map?.stations.find(({ id }) => id === 'dns')?.node).toMatch(/^worker-/);
  expect(map?.links.find(({ to }) => to === 'dns')?.blocked).toBeUndefined();
}, 60_000);

test("an HTTP error is the app's, and not that of a backend which it reached", async () => {
  const page = `#!/bin/sh\nwget -qO /dev/null web.shop && printf "Status: 500\\r\\n\\r\\n"`;
  const serve = `mkdir -p /www/cgi-bin; cd /www; echo '${page}' > cgi-bin/a; chmod +x cgi-bin/a; httpd -f -p 80`;
  await lab.apply('front', { ...deployment(script(serve)), metadata: { name: 'front' } }, service());
  await lab.advance(30);
  await Promise.allSettled([lab.run('http web.front/cgi-bin/a')]);
  await expectDrawn('visitors rules pod', /Pod front-\S+ answers with HTTP 500/);
});

test('the last request outlasts a read, but not a change', async () => {
  await lab.run('http web.shop');
  await kubectl('get pods -n shop');
  expect((await view()).request).toBeDefined();
  await kubectl('create configmap note -n shop');
  await expect.poll(async () => (await view()).request, DELIVERY).toBeUndefined();
});

test('the request of kubectl run stays after its Pod is removed', async () => {
  expect(await kubectl('run -n shop once --rm -i --restart=Never --image=busybox:1.36 -- wget -qO- web')).toBe(true);
  expect((await view()).request?.summary).toMatch(/^Pod once looked up web and got HTTP 200/);
}, 60_000);

test('the requests of apps and probes are not the learner’s', async () => {
  const readinessProbe = { exec: { command: ['wget', '-qO-', 'web'] }, periodSeconds: 1 };
  const spec = podSpec({ ...script('while wget -qO- web; do sleep 1; done'), readinessProbe });
  await lab.apply('shop', manifest('Pod', 'busy', { spec }));
  await lab.advance(15);
  expect(await kubectl('wait -n shop pod/busy --for=condition=Ready')).toBe(true);
  expect((await view()).request).toBeUndefined();
}, 60_000);

test('a Service that selects no Pods is drawn with those that it misses', async () => {
  await lab.apply('typo', deployment(), service({ selector: { app: 'wbe' } }));
  await lab.advance(15);
  const pods = async () =>
    (await trafficView(lab.context.explanations, { to: 'service/typo/web' })).map?.stations.filter(
      ({ role }) => role === 'pod',
    );
  await expect.poll(pods, DELIVERY).toMatchObject([{ isLeftOut: true, detail: 'not selected', health: 'ready' }]);
});

test('a request for the host of an Ingress is drawn up to its Pod, and forgotten when the route changes', async () => {
  await lab.apply('public', deployment(), service(), ingress());
  await lab.advance(90);
  await lab.run('http web.example internet');
  await expectDrawn('visitors balancer rules pod pod', /^A client on the internet got HTTP 200 from Pod web-/);
  expect(await kubectl('delete -n public ingress web')).toBe(true);
  await expect.poll(async () => (await view()).request, DELIVERY).toBeUndefined();
}, 60_000);

test('the visitors keep their results while a request is drawn in their place, and return after a minute', async () => {
  await lab.run('traffic start empty.shop');
  await lab.advance(5);
  await kubectl('exec -n shop client -- wget -qO- web');
  const { request, visits, undrawnVisits } = await view();
  await lab.advance(61);
  const later = await view();
  await lab.run('traffic stop');
  expect(later.request).toBeUndefined();
  expect(later.visits).not.toEqual([]);
  expect(request).toBeDefined();
  expect(visits).toEqual([]);
  expect(undrawnVisits?.at(-1)?.failure?.label).toBe('no endpoints');
});
