// What beginners often misread: static Pods, old templates, and addresses that only the cluster or a node has.
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Pod, Service } from '../../contracts/k8s/index.ts';
import { trafficView } from '../../explain/traffic/traffic-view.ts';
import { whyFailed } from '../../explain/traffic/why-failed.ts';
import { helpWith } from '../../lab-server/error-command.ts';
import { DELIVERY, deployment, manifest, podSpec, script, service, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';

const SCHEDULER = 'kube-scheduler-control-plane';
const SCHEDULER_FILE = '/etc/kubernetes/manifests/kube-scheduler.yaml';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  await lab.run('clock pause');
});
afterEach(() => lab.close());

const help = (commandLine: string, output: string, exitCode = 1) =>
  helpWith({ commandLine, output, exitCode, cwd: lab.folder }, lab.context);
const on = (index: number, line: string, seconds = 20) => typeOnNode(lab.cluster.sim, line, index, seconds * 1_000);
const said = (target: string) => expect.poll(async () => (await lab.run(`why ${target}`)).trim(), DELIVERY);
const get = async <T>(resource: string, name: string, namespace = 'default') =>
  (await lab.cluster.client.get({ group: '', version: 'v1', resource, namespace }, name)) as T;
async function apply(...manifests: Parameters<typeof lab.apply>[1][]): Promise<void> {
  await lab.apply('default', ...manifests);
  await lab.advance(30);
}

test('a change to a mirror Pod leads to its file', async () => {
  const refusal = `The Pod "${SCHEDULER}" is invalid: spec: Forbidden: pod updates may not change fields other than image`;
  expect(await help('kubectl apply -f pod.yaml', refusal)).toMatchObject({
    explanation: expect.stringContaining(`Edit ${SCHEDULER_FILE} on node control-plane`),
    fix: 'lab shell control-plane',
  });
  await lab.cluster.client.raw('PATCH', `/api/v1/namespaces/kube-system/pods/${SCHEDULER}`, {
    headers: { 'content-type': 'application/json-patch+json' },
    body: [{ op: 'replace', path: '/spec/containers/0/image', value: 'nginx:1.27' }],
  });
  await said(`pod/${SCHEDULER} -n kube-system`).toMatch(/Warning: .* only mirrors .*kube-scheduler.yaml on node/);
});

test.each(['kube-scheduler.bak', 'backup.yaml'])('an edit beside the copy %s is reported', async (copy) => {
  const edit = `cp kube-scheduler.yaml ${copy}; sed -i "s/--leader-elect=true/--v=3/" kube-scheduler.yaml`;
  await on(0, `cd /etc/kubernetes/manifests; ${edit}`);
  await said(`pod/${SCHEDULER} -n kube-system`).toContain(`/${copy}, so kube-scheduler.yaml has no effect`);
  await on(0, 'systemctl restart kubelet', 40);
  await said(`pod/${SCHEDULER} -n kube-system`).toContain('keep only one');
  await on(0, `rm /etc/kubernetes/manifests/${copy}`, 60);
  await said(`pod/${SCHEDULER} -n kube-system`).toMatch(/^Pod \S+ is running and ready\. This check/);
});

const workload = (kind: string, container: object, more = {}) => ({ ...deployment(container, {}, more), kind });

test.each(['ReplicaSet', 'StatefulSet'])('a %s keeps the Pods of a corrected template', async (kind) => {
  await apply(workload(kind, { image: 'nginxx:1.27' }));
  await said(`${kind}/web`).toContain('typo');
  await apply(workload(kind, {}));
  await said(`${kind}/web`).toMatch(/Root cause: .* older Pod template.*Delete the old Pods.*\n.*nginxx:1.27/);
});

test('a fault that the new template may share stays the root cause', async () => {
  await apply(workload('ReplicaSet', script('echo no database; exit 1')));
  await apply(workload('ReplicaSet', { image: 'busybox:1.36' }));
  await said('rs/web').toMatch(/older Pod template.*\n.*Root cause: Container app exits with code 1/);
});

test('working Pods of an older template get a warning, and scaling is no new template', async () => {
  await apply(workload('ReplicaSet', { resources: { limits: { cpu: '1' } } }));
  await apply(workload('ReplicaSet', { resources: { limits: { cpu: '1' } } }, { replicas: 2 }));
  await said('rs/web').toMatch(/^ReplicaSet web is healthy: all its Pods are ready\.(?!.*Warning:)/);
  await apply(workload('ReplicaSet', { image: 'nginx:1.28' }, { replicas: 2 }));
  await said('rs/web').toMatch(/Warning: Pod \S+ still has an older Pod template/);
});

test("a cluster's address, tried from the learner's computer, leads to lab http", async () => {
  const ports = [{ port: 80, nodePort: 30_080 }];
  await apply(manifest('Pod', 'solo', { spec: podSpec() }), service({ type: 'NodePort', ports }));
  await said('pod/solo').toContain('ready');
  const { podIP, hostIP } = (await get<Pod>('pods', 'solo')).status!;
  const { clusterIP } = (await get<Service>('services', 'web')).spec!;
  const refused = (host: string | undefined, port: number) => `curl: (7) Failed to connect to ${host} port ${port}`;
  for (const [line, output, fix] of [
    ['curl http://$NODE:$PORT', refused(hostIP, 30_080), `lab http ${hostIP}:30080`],
    ['curl localhost:30080', refused('localhost', 30_080), 'lab http web.default:80'],
    [`curl -m 3 ${clusterIP}`, 'curl: (28) Connection timed out after 3001 milliseconds', `lab http ${clusterIP}`],
    [`wget ${podIP}`, `Connecting to ${podIP}:80... failed: No route to host.`, `lab http ${podIP}:80`],
    ['curl localhost:8080', refused('localhost', 8080), undefined],
    ['curl 192.0.2.7', refused('192.0.2.7', 80), undefined],
  ] as const)
    expect((await help(line, output))?.fix).toBe(fix);
  expect((await help(`curl ${podIP}`, '^C', 130))?.fix).toBe(`lab http ${podIP}`);
});

async function failedVisit(target: string) {
  await apply(manifest('Pod', 'client', { spec: podSpec(script('sleep 999')) }), deployment(), service());
  await said('pod/client').toContain('is running and ready');
  await lab.run(`traffic start ${target} default/client`);
  await lab.advance(15);
  await trafficView(lab.context.explanations);
  const failed = lab.context.explanations.visitors.recent.findLast(({ failure }) => failure)!;
  await lab.run('traffic stop');
  await lab.advance(60);
  return failed;
}

test('a component on loopback refuses a Pod, and no rule is blamed', async () => {
  const { hostIP } = (await get<Pod>('pods', SCHEDULER, 'kube-system')).status!;
  const visit = await failedVisit(`http://${hostIP}:10259`);
  const finding = await lab.context.explanations.why.examine((context) => whyFailed(visit, context));
  expect(finding?.summary).toContain('refuses connections on port 10259');
  expect(finding?.because?.summary).toContain('127.0.0.1:10259');
  expect(await lab.run(`http ${hostIP}:10259 default/client --trace`)).toContain('127.0.0.1:10259');
});

test('a lookup that goes to another address is not drawn to CoreDNS', async () => {
  await on(1, 'sed -i s/10.96.0.10/10.96.0.99/ /var/lib/kubelet/config.yaml; systemctl restart kubelet');
  const { path, failure } = await failedVisit('web');
  expect(path).toHaveLength(1);
  expect(failure?.summary).toBe('The lookup goes to 10.96.0.99, and not to cluster DNS at 10.96.0.10.');
  const { map } = await trafficView(lab.context.explanations);
  expect(map!.links.map(({ to }) => to)).not.toContain('dns');
});
