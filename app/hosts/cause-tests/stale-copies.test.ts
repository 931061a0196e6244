// Faults behind a status, a rule or a log's time that looks right.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import { configMap, hasGit, TestRepository } from '../../lab-server/git-testing.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(2, { addons: ['dns', 'metrics', 'flux'], cloud: false, storage: false });
  await lab.run('clock pause');
  await lab.advance(30);
  await lab.run('snapshot save clean');
});
beforeEach(() => void setDisposableTracker(undefined));
afterEach(() => lab.run('back clean'));
afterAll(() => lab.close());

const why = (target = '') => expect.poll(async () => (await lab.run(`why ${target}`.trim())).trim(), DELIVERY);
const get = async (path: string) => (await lab.cluster.client.raw('GET', `/api/v1/namespaces/default/${path}`)).body;
const web = (spec = {}) => ({
  apiVersion: 'apps/v1',
  ...deployment({ resources: { requests: { cpu: '5m' } } }, {}, spec),
});

async function apply(...objects: Parameters<TestLab['apply']>[1][]) {
  await lab.apply('default', ...objects);
  await lab.advance(20);
}

test("a Service is healthy only while every node's rules match its endpoints", async () => {
  const replicas = (count: number) => deployment({}, { nodeName: 'worker-2' }, { replicas: count });
  await apply(replicas(2), service(), { ...service({ internalTrafficPolicy: 'Local' }), metadata: { name: 'near' } });
  await lab.run('network cut worker-1 control-plane');
  await lab.run('component stop kube-proxy/control-plane');
  await lab.apply('default', replicas(1));
  await lab.advance(3);
  await why('svc/web').toMatch(/still sends connections to 10\..*kube-proxy on control-plane is stopped/s);
  await lab.run('component start kube-proxy/control-plane');
  await lab.advance(3);
  await why('svc/web').toMatch(/^Node worker-1 has no current rule.*Root cause: The network is cut/s);
  await lab.run('network heal');
  await lab.advance(60);
  await why().toMatch(/^No unhealthy/);
  await lab.run('component stop kube-controller-manager');
  await why('deploy/web').toMatch(/Warning: .*kube-controller-manager is stopped/);
});

test.each(['container-runtime', 'kubelet'])('an API that answers without its %s is available', async (unit) => {
  const pods = (await lab.context.explanations.why.investigation()).activePods('kube-system');
  const node = pods.find(({ metadata }) => metadata.name.startsWith('metrics-server'))!.spec!.nodeName;
  await lab.run(`component stop ${unit}/${node}`);
  await lab.advance(10);
  await why('apiservice/v1beta1.metrics.k8s.io').toMatch(/^No problem/);
  await why('svc/metrics-server -n kube-system').toMatch(/still has ready endpoints.*is stopped/s);
  await lab.run(`node stop ${node}`);
  await why('apiservice/v1beta1.metrics.k8s.io').toMatch(/no power/);
});

test('a kubelet may run, and yet refuse the API server or not find it', async () => {
  for (const [edit, cause] of [
    ['/clientCAFile/d /var/lib/kubelet/config.yaml', /is Ready, but kubectl logs.*clientCAFile is not set/s],
    ['s/:6443/:6444/ /etc/kubernetes/kubelet.conf', /runs, but no API server answers .*:6444/],
  ] as const) {
    await typeOnNode(lab.cluster.sim, `sed -i ${edit}; systemctl restart kubelet`, 1);
    await why('node/worker-1').toMatch(cause);
  }
});

test('a Pod that was deleted by force still runs where its kubelet is stopped', async () => {
  const set = (nodeName: string) => ({ ...deployment({}, { nodeName }), kind: 'StatefulSet' });
  await apply(set('worker-1'));
  await lab.run('component stop kubelet/worker-1');
  await apply(set('worker-2'));
  await lab.cluster.client.raw('DELETE', '/api/v1/namespaces/default/pods/web-0?gracePeriodSeconds=0');
  await lab.advance(15);
  await why('sts/web').toContain('A second copy of Pod web-0 still runs on worker-1');
});

test('two schedulers that share a Lease keep each other from working', async () => {
  const config = {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    profiles: [{ schedulerName: 'second' }],
  };
  const container = {
    image: `registry.k8s.io/kube-scheduler:${INITIAL_RELEASE}`,
    command: ['kube-scheduler', '--config=/config/file'],
    volumeMounts: [{ name: 'config', mountPath: '/config' }],
  };
  const pod = (name: string, schedulerName?: string) => manifest('Pod', name, { spec: podSpec({}, { schedulerName }) });
  await apply(
    manifest('ConfigMap', 'second', { data: { file: JSON.stringify(config) } }),
    manifest('Pod', 'second', {
      spec: podSpec(container, { volumes: [{ name: 'config', configMap: { name: 'second' } }] }),
    }),
    pod('picky', 'second'),
    pod('typo', 'secnd'),
  );
  await why('pod/typo').toMatch(/Root cause: .*second/);
  await why('pod/picky').toMatch(/Root cause: .*leases/);
  const subjects = [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }];
  await apply(
    manifest('ClusterRoleBinding', 'second', { subjects, roleRef: { kind: 'ClusterRole', name: 'cluster-admin' } }),
  );
  for (const name of ['picky', 'second'])
    await why(`pod/${name}`).toContain('Pod kube-scheduler-control-plane holds the Lease');
  await lab.run('component stop kube-scheduler');
  await lab.advance(25);
  await lab.run('component start kube-scheduler');
  await apply(pod('plain'));
  expect(await get('pods/second/log')).toMatch(/Attempting to acquire leader lease.*Successfully acquired lease/s);
  await why('pod/plain').toContain('The default scheduler stands by, because Pod second holds');
});

test("a log's times are shifted like those of its Pod", async () => {
  await apply(manifest('Pod', 'web', { spec: podSpec() }));
  await lab.advance(120);
  const startedAt = Date.parse(/"startedAt":\s*"([^"]+)"/.exec(await get('pods/web'))![1]!);
  const since = (seconds: number) =>
    get(`pods/web/log?timestamps=true&sinceTime=${new Date(startedAt + seconds * 1000).toISOString()}`);
  expect(Math.abs(Date.parse((await since(-30)).split(' ')[0]!) - startedAt)).toBeLessThan(10_000);
  expect(await since(30)).toBe('');
});

describe.skipIf(!hasGit)('Flux', () => {
  const start = (name: string, files: Record<string, object>, spec = {}) =>
    new TestRepository(lab, name).start(files, spec);

  test('a healthy workload has a reservation while commits cannot reach it', async () => {
    const repo = await start('stuck', { 'web.yaml': web() });
    await lab.advance(10);
    await why('deploy/web -n stuck').toMatch(
      /^Deployment web is healthy: all its Pods are ready\.(?!.*(Warning:|Flux))/,
    );
    await repo.kubectl('label deploy web edited=yes');
    await lab.advance(55);
    await why('deploy/web -n stuck').toMatch(/Warning: Flux undid a change to metadata.labels.edited/);
    await repo.push({ 'values.yaml': 'colour: blue' }, 0);
    await why('deploy/web -n stuck').toMatch(/Warning: .*looks for a newer one every 20s/);
    await lab.advance(21);
    await why('deploy/web -n stuck').toMatch(/Warning: Flux cannot deliver.*values.yaml/);
    await why().toContain('kustomization/stuck');
    await repo.configure({}, { ref: undefined });
    await why('deploy/web -n stuck').toMatch(/Warning: Flux cannot deliver.*has no spec.ref.*It has: main/);
    await repo.configure({ suspend: true });
    await why('deploy/web -n stuck').toMatch(/Warning: Flux cannot deliver.*suspended/);
    expect(await lab.run('back 1s')).toContain('Git is outside the cluster and stays');
  });

  test('a message is followed to what it names', async () => {
    const widget = { apiVersion: 'example.test/v1', ...manifest('Widget', 'w') };
    const base = await start('base', { 'deploy/a.yaml': configMap('a'), 'w.yaml': widget });
    await start('app', { 'a.yaml': configMap('a') }, { dependsOn: [{ name: 'base', namespace: 'base' }] });
    for (const [spec, source, cause] of [
      [{}, {}, 'The cluster has no kind Widget'],
      [{ path: './deplyo' }, {}, 'spec.path .* Similar: deploy'],
      [{ path: './deploy', targetNamespace: undefined }, {}, '.* set spec.targetNamespace'],
      [{ path: './deploy', targetNamespace: 'none' }, {}, 'Namespace none does not exist'],
      [{ dependsOn: [{ name: 'app', namespace: 'app' }] }, { ignore: 'deploy/' }, 'This is a deadlock'],
      [{ path: './deploy' }, { ignore: 'deploy/' }, '.* ignores all its files'],
      [{}, { url: 'https://git.orrery.internal/bsae.git' }, 'No repository has the URL'],
    ] as const) {
      await base.configure(spec, source);
      await why('ks/app -n app').toMatch(new RegExp(`Root cause: ${cause}`));
    }
  });

  test('writers that keep undoing each other are a fault, until one gives up', async () => {
    const spec = {
      minReplicas: 3,
      maxReplicas: 4,
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    };
    const autoscaler = { apiVersion: 'autoscaling/v2', ...manifest('HorizontalPodAutoscaler', 'web', { spec }) };
    const repo = await start('fight', {
      'web.yaml': web({ replicas: 1 }),
      'hpa.yaml': autoscaler,
      'a.yaml': configMap('a'),
    });
    const rival = await start('rival', { 'a.yaml': configMap('a', 'two') }, { targetNamespace: 'fight' });
    await lab.advance(150);
    await why('ks/rival -n rival').toMatch(
      /Kustomization fight and Flux's Kustomization rival keep undoing.* data.value/,
    );
    await rival.configure({ suspend: true });
    for (const target of ['deploy/web', 'hpa/web', 'ks/fight'])
      await why(`${target} -n fight`).toMatch(/Root cause: Flux's .* and HorizontalPodAutoscaler web .* spec.replicas/);
    await repo.push({ 'web.yaml': web() });
    await why('deploy/web -n fight').toMatch(/^Deployment web is healthy/);
  });

  test('Flux goes on under its own images, and its status counts only while it does', async () => {
    const repo = await start('own', { 'a.yaml': configMap('a') });
    const run = async (name: string, tag: string, httpGet: object) => {
      const image = `ghcr.io/fluxcd/${name}:${tag}`;
      const manager = {
        name: 'manager',
        image,
        args: ['--log-level=info'],
        readinessProbe: { httpGet },
        securityContext: { runAsNonRoot: true },
      };
      await lab.apply(
        'flux-system',
        manifest('Deployment', name, { spec: { template: { spec: { containers: [manager] } } } }),
      );
      await lab.advance(20);
    };
    await run('source-controller', 'v1.8.4', { port: 9090 });
    await run('kustomize-controller', 'v1.8.5', { port: 9440, path: '/readyz' });
    await repo.push({ 'a.yaml': configMap('a', 'two') });
    expect((await repo.get('ConfigMap', 'a'))?.data).toEqual({ value: 'two' });
    await why('ks/own -n own').toBe('No problem found with Kustomization own.');
    await run('source-controller', 'v0.36.1', { port: 9090 });
    await why('ks/own -n own').toContain('Deployment source-controller runs a stand-in');
    await lab.apply(
      'flux-system',
      manifest('Deployment', 'kustomize-controller', {
        spec: { replicas: 0, template: { spec: { containers: [{ name: 'manager', image: 'nginx:1.27' }] } } },
      }),
    );
    await lab.advance(5);
    await why('ks/own -n own').toContain('Deployment kustomize-controller is scaled to 0');
  });

  test('a UTF-16 file loses no document, and gets a warning', async () => {
    const repo = await start('wide', { 'a.yaml': configMap('b') });
    const text = ['a', 'b']
      .map((name) => `apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: { name: ${name} }\r\n`)
      .join('---\r\n');
    await repo.push({ 'a.yaml': Buffer.from(`\uFEFF${text}`, 'utf16le') });
    expect(await repo.get('ConfigMap', 'b')).toBeDefined();
    await why('ks/wide -n wide').toMatch(/UTF-16 file a.yaml.*Save it as UTF-8/);
    await repo.push({ 'a.yaml': text });
    await why('ks/wide -n wide').toBe('No problem found with Kustomization wide.');
  });
});
