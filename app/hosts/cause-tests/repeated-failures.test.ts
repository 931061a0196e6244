// Why is asked between two failures, after changes that are none, and about what is only a note.
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  DELIVERY,
  deployment,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
  type Manifest,
} from '../../lab-server/testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

const root = (target: string) => expect.poll(() => lab.rootCause(target), DELIVERY);
const said = (line: string) => expect.poll(() => lab.run(line), DELIVERY);
const jobOf = (text: string, pod = {}): Manifest =>
  manifest('Job', 'web', { spec: { template: { spec: podSpec(script(text), { restartPolicy: 'Never', ...pod }) } } });

test('evictions that keep coming back are a fault of any workload, until its template changes', async () => {
  const kinds = ['Deployment', 'StatefulSet', 'DaemonSet'];
  const apply = async (limit: string) => {
    const writer = script('sleep 20; dd if=/dev/zero of=/file bs=1M count=20; sleep 3600');
    const pod = { terminationGracePeriodSeconds: 1, nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } };
    const workload = deployment({ ...writer, resources: { limits: { 'ephemeral-storage': limit } } }, pod);
    await lab.apply('default', ...kinds.map((kind) => ({ ...workload, kind })));
  };
  await apply('10Mi');
  await lab.advance(120);
  for (let look = 0; look < 4; look++) {
    await lab.advance(11);
    for (const kind of kinds) await root(`${kind}/web`).toMatch(/ephemeral local storage usage exceeds/);
  }
  await apply('100Mi');
  await lab.advance(20);
  await said('why').toMatch(/^No unhealthy/);
});

test('a liveness probe that kills each run is a fault throughout, and one late kill is none', async () => {
  const wrong = { ...script('exec httpd -f -p 8080'), livenessProbe: { httpGet: { port: 80 }, periodSeconds: 5 } };
  await lab.apply('default', deployment(wrong));
  const once = {
    ...script('touch /ok; [ -e /v/ran ] || { touch /v/ran; sleep 60; rm /ok; }; sleep 3600'),
    livenessProbe: { exec: { command: ['cat', '/ok'] }, periodSeconds: 2 },
    volumeMounts: [{ name: 'v', mountPath: '/v' }],
  };
  const volumes = [{ name: 'v', emptyDir: {} }];
  await lab.apply('once', deployment(once, { volumes, terminationGracePeriodSeconds: 1 }));
  await lab.advance(25);
  for (let look = 0; look < 8; look++) {
    await lab.advance(9);
    await root('deploy/web').toMatch(/^The liveness probe/);
  }
  await root('deploy/web -n once').toBe('healthy');
});

test('a Job keeps its cause during and between its tries, and has none once it completes', async () => {
  await lab.apply('default', jobOf('sleep 15; echo no such table; exit 1'));
  const volumes = [{ name: 'v', hostPath: { path: '/tries' } }];
  const third = { ...script('echo >> /v/n; [ $(wc -l < /v/n) = 3 ]'), volumeMounts: [{ name: 'v', mountPath: '/v' }] };
  const spec = podSpec(third, { restartPolicy: 'Never', nodeName: 'worker-1', volumes });
  await lab.apply('lucky', manifest('Job', 'web', { spec: { template: { spec } } }));
  await lab.advance(50);
  for (const seconds of [14, 14, 14, 14, 14, 14, 400]) {
    await lab.advance(seconds);
    await root('job/web').toContain('no such table');
  }
  await root('job/web -n lucky').toBe('healthy');
});

test("a StatefulSet's missing Service is a fault once a look-up has failed", async () => {
  const peer = script('while :; do wget -T 2 -qO- web-0.peers; sleep 5; done');
  await lab.apply('default', { ...deployment(peer, {}, { serviceName: 'peers' }), kind: 'StatefulSet' });
  await lab.advance(30);
  await root('pod/web-0').toMatch(/^Service peers does not exist/);
  expect((await lab.context.explanations.why.tones()).problems).toMatchObject([{ object: { kind: 'StatefulSet' } }]);
});

test('only another value of a key that the container reads makes its variables old', async () => {
  const change = async (data: object, labels = {}) => {
    await lab.apply('default', { kind: 'ConfigMap', metadata: { name: 'conf', labels }, data });
    await lab.advance(5);
    return lab.run('why deploy/web');
  };
  await change({ mode: 'a' });
  const env = [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'conf', key: 'mode' } } }];
  await lab.apply('default', deployment({ env }));
  await lab.advance(20);
  expect(await change({ mode: 'a' }, { chart: 'v2' })).not.toContain('old values');
  expect(await change({ mode: 'a', other: 'x' })).not.toContain('old values');
  await change({ mode: 'b' });
  await said('why deploy/web').toContain('old values');
  await change({ mode: 'a' });
  await said('why deploy/web').not.toContain('old values');
});

test('a Service that shares a word with the log is no change, unless the log names it as a host', async () => {
  await lab.apply('default', deployment(script('echo reading shop; cat /etc/web/main.conf')));
  await lab.advance(100);
  await lab.apply('other', manifest('Service', 'shop', { spec: { ports: [{ port: 80 }] } }));
  await lab.apply('default', service({ selector: { app: 'none' } }));
  await lab.advance(2);
  await said('why').toContain('Service web has no');
  await root('deploy/web').toContain('main.conf');
  await lab.apply('default', manifest('Service', 'shop', { spec: { ports: [{ port: 80 }] } }));
  await root('deploy/web').toBe('waiting');
});

test('a port that the error does not name is not called taken', async () => {
  const agent = (containerPort: number) =>
    deployment(
      { ...script('httpd -f -p 9100'), ports: [{ containerPort }] },
      { hostNetwork: true, nodeName: 'worker-1' },
    );
  await lab.apply('first', agent(9100));
  await lab.advance(15);
  await lab.apply('default', agent(9101));
  await lab.advance(30);
  await root('deploy/web').toMatch(/cannot listen on its port, which is already in use/);
});

test('the list names the objects with notes, and an idle Service is a fault once a request fails', async () => {
  await lab.run('image add example/shop:1');
  const shop = deployment({ image: 'example/shop:1', ports: [{ containerPort: 8080 }] });
  await lab.apply('own', shop, service({ ports: [{ port: 80, targetPort: 9090 }] }));
  await lab.apply('default', deployment({}, {}, { replicas: 0 }), service());
  await lab.advance(20);
  await said('why').toMatch(/^These objects have a warning:\n {2}default: service\/web\n {2}own: service\/web\n/);
  await said('why svc/web -n own').toMatch(/is 9090, but Pod \S+ declares port 8080\. Its stand-in/);
  await lab.run('clock resume');
  await lab.run('http web');
  await root('svc/web').toBe('Deployment web is scaled to 0 replicas.');
});

test('a server that has opened its port since the last probe is still starting', async () => {
  const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 20, failureThreshold: 1 };
  await lab.apply('default', deployment({ ...script('sleep 25; exec httpd -f'), readinessProbe }));
  await lab.advance(34);
  await said('why deploy/web').toContain('The Pod listens on port 80');
  await root('deploy/web').toBe('waiting');
});

test('an externalName that is an IP address is a fault once a look-up has failed', async () => {
  await lab.apply('default', manifest('Service', 'db', { spec: { type: 'ExternalName', externalName: '10.244.9.9' } }));
  await said('why').toMatch(/^These objects have a warning:[^]*default: service\/db[^]*No unhealthy/);
  await lab.apply('default', deployment(script('while :; do wget -T 2 -qO- db 2>/dev/null; sleep 5; done')));
  await lab.advance(30);
  await root('svc/db').toContain('is the IP address 10.244.9.9');
});
