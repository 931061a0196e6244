// What the tools of a real cluster show after `lab component`.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EARLIER_RELEASE } from '../sim/machinery/nodes/earlier-release.ts';
import type { CoreV1Event, Lease, Pod } from '../contracts/k8s/index.ts';
import { typeOnNode } from '../sim/addons/control-plane/testing.ts';
import { TestLab } from './testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  lab.cluster.sim.clock.pause();
}, 30_000);
afterEach(() => lab.close());

const MANIFESTS = '/etc/kubernetes/manifests';
const SWITCHED_OFF = '/etc/kubernetes/orrery-switched-off';
const PORTS = { etcd: 2379, 'kube-apiserver': 6443, 'kube-scheduler': 10259, 'kube-controller-manager': 10257 };

const type = (line: string, ms?: number) => typeOnNode(lab.cluster.sim, line, 0, ms);
const runs = (id: string) => lab.cluster.sim.component(id)!.running;
const mirrorOf = (name: string) =>
  lab.cluster.sim.apiServer.cache.get<Pod>('pods', 'kube-system', `${name}-control-plane`);
const holderOf = (name: string) =>
  lab.cluster.sim.apiServer.cache.get<Lease>('leases', 'kube-system', name)?.spec?.holderIdentity;
const bothLead = () =>
  [lab.cluster.sim.scheduler, lab.cluster.sim.controllerManager].every(({ active }) => active.isLeading);

async function traces(name: keyof typeof PORTS) {
  return {
    manifest: (await type(`ls ${MANIFESTS}`)).includes(name),
    container: (await type('crictl ps')).includes(name),
    port: (await type('ss -ltn')).includes(`:${PORTS[name]} `),
  };
}

async function reopen() {
  const snapshots = lab.cluster.capability('snapshots');
  await snapshots.goTo({ snapshot: (await snapshots.save('now')).id }, new AbortController().signal);
  lab.cluster.sim.clock.pause();
}

test.each(Object.keys(PORTS) as (keyof typeof PORTS)[])(
  'a stopped %s has no manifest, container or port, and is still known to be switched off',
  async (name) => {
    await lab.run(`component stop ${name}`);
    await lab.advance(1);
    expect(await traces(name)).toEqual({ manifest: false, container: false, port: false });
    expect(await type(`ls ${SWITCHED_OFF}`)).toBe(`${name}.yaml\n`);
    // Only an API server that can write removes a mirror Pod.
    expect(mirrorOf(name) !== undefined).toBe(name === 'etcd' || name === 'kube-apiserver');
    await reopen();
    await lab.advance(1);
    expect(lab.cluster.capability('diagnostics').endedWithContainer(name)).toBe(false);

    expect(await lab.run(`component start ${name}`)).toBe(`${name} started\n`);
    expect(runs(name)).toBe(true);
    await lab.advance(3);
    expect(await traces(name)).toEqual({ manifest: true, container: true, port: true });
    expect(mirrorOf(name)?.status?.containerStatuses).toMatchObject([{ ready: true }]);
  },
  30_000,
);

test('moving the manifest back by hand starts the component', async () => {
  await lab.run('component stop kube-scheduler');
  await lab.advance(1);
  await type(`mv ${SWITCHED_OFF}/kube-scheduler.yaml ${MANIFESTS}`, 1_000);
  expect(runs('kube-scheduler')).toBe(true);
});

test('a start right after the stop leaves one container', async () => {
  await lab.run('component stop kube-scheduler');
  expect(await lab.run('component start kube-scheduler')).toBe('kube-scheduler started\n');
  await lab.advance(5);
  expect((await type('crictl ps -q --name kube-scheduler')).trim().split('\n')).toHaveLength(1);
  expect(bothLead()).toBe(true);
  expect(mirrorOf('kube-scheduler')?.status?.phase).toBe('Running');
});

test.each([
  ['control-plane', 'control-plane'],
  ['kube-apiserver', 'kube-apiserver'],
  ['etcd', 'etcd'],
  ['etcd', 'control-plane'],
  ['kube-controller-manager', 'kube-controller-manager'],
])(
  'long after a stop of %s, a start of %s waits for no Lease and no backoff',
  async (stopped, started) => {
    await lab.run(`component stop ${stopped}`);
    await lab.advance(200);
    expect(await lab.run(`component start ${started}`)).toMatch(/^(\S+ started\n)+$/);
    expect(Object.keys(PORTS).filter((id) => !runs(id))).toEqual([]);
    await lab.cluster.sim.clock.advance(200);
    expect(bothLead()).toBe(true);
  },
  30_000,
);

test('a controller manager that was switched on again is a new process', async () => {
  const before = holderOf('kube-controller-manager');
  await lab.run('component stop kube-controller-manager');
  await lab.run('component start kube-controller-manager');
  await lab.advance(1);
  expect(holderOf('kube-controller-manager')).not.toBe(before);
});

test.each(Object.keys(PORTS) as (keyof typeof PORTS)[])(
  '%s, which an earlier version stopped inside its container, is really stopped after opening',
  async (name) => {
    lab.cluster.sim.component(name)!.stop();
    lab.cluster.sim.timeline.put(EARLIER_RELEASE, { format: 2 });
    await reopen();
    await lab.advance(1);
    expect(runs(name)).toBe(false);
    expect(await traces(name)).toEqual({ manifest: false, container: false, port: false });
    expect(await type(`ls ${SWITCHED_OFF}`)).toBe(`${name}.yaml\n`);
    expect(await lab.run(`component start ${name}`)).toBe(`${name} started\n`);
    await lab.advance(1);
    expect(bothLead()).toBe(true);
  },
);

test.each([
  ['kube-scheduler', 'cp kube-scheduler.yaml kube-scheduler.yaml.bak'],
  ['kube-scheduler', 'sed s/100m/90m/ kube-scheduler.yaml > a-copy'],
  ['kube-apiserver', 'cp kube-apiserver.yaml old.yaml'],
  ['etcd', 'mv etcd.yaml store.yml'],
] as const)('the switch of %s works after: %s', async (name, line) => {
  await type(`cd ${MANIFESTS}; ${line}`, 5_000);
  const files = await type(`ls ${MANIFESTS}`);
  await lab.run(`component stop ${name}`);
  await lab.advance(2);
  expect([runs(name), (await traces(name)).container]).toEqual([false, false]);
  expect(await lab.run(`component start ${name}`)).toBe(`${name} started\n`);
  await lab.advance(3);
  expect([runs(name), (await traces(name)).container]).toEqual([true, true]);
  expect(await type(`ls ${MANIFESTS}`)).toBe(files);
});

test('a scheduler that was stopped while its node had no power stays stopped', async () => {
  for (const line of ['node stop control-plane', 'component stop kube-scheduler', 'node start control-plane'])
    await lab.run(line);
  await lab.advance(30);
  expect(['kube-apiserver', 'kube-scheduler'].map(runs)).toEqual([true, false]);
  expect(await lab.run('component start kube-scheduler')).toBe('kube-scheduler started\n');
});

test('a start that does not happen is not reported as one', async () => {
  await lab.run('component stop kubelet/control-plane kube-scheduler etcd kube-apiserver');
  await lab.advance(1);
  expect((await traces('kube-scheduler')).container).toBe(false);
  expect(await lab.run('component start kube-scheduler')).toContain('is switched on, but its container is not running');
  await lab.run('component start kubelet/control-plane');
  expect(await lab.run('component start kube-apiserver')).toContain('cannot serve without etcd');
  await lab.run('component start etcd');
  expect(['kube-apiserver', 'kube-scheduler'].map(runs)).toEqual([true, true]);
});

test('kube-proxy does not start without its DaemonSet', async () => {
  const path = '/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy';
  await lab.cluster.sim.adminTransport().send({ method: 'DELETE', path, cause: [] });
  await lab.advance(60);
  expect(await lab.run('component start kube-proxy/worker-1')).toMatch(/not running\. Check its DaemonSet/);
});

test.each([
  ['kube-scheduler', 'Leaderelection lost'],
  ['kube-controller-manager', 'leaderelection lost/stopped'],
])(
  '%s exits when it cannot renew its Lease, and its successor waits for that to expire',
  async (name, lastLine) => {
    const before = holderOf(name);
    await type(`mv ${MANIFESTS}/kube-apiserver.yaml /root`, 60_000);
    const log = await type(`crictl logs --tail 2 $(crictl ps -aq --state exited --name ${name})`);
    expect(log).toMatch(new RegExp(`"Failed to renew lease" lock="kube-system/${name}".*\\n.*"${lastLine}"\\n$`));

    await type(`mv /root/kube-apiserver.yaml ${MANIFESTS}`, 10_000);
    expect(mirrorOf(name)?.status?.containerStatuses).toMatchObject([
      { restartCount: 1, lastState: { terminated: { exitCode: 1 } } },
    ]);
    expect(holderOf(name)).toBe(before);
    await lab.advance(20);
    expect(holderOf(name)).not.toBe(before);
  },
  30_000,
);

const eventsOf = (name: string) =>
  lab.cluster.sim.apiServer.cache
    .list<CoreV1Event>('events', 'kube-system')
    .filter(({ involvedObject }) => involvedObject.name === `${name}-control-plane`)
    .map(({ reason, message }) => `${reason}: ${message}`);

test('a healthy control plane has probes, and the kubelet sends none', async () => {
  await lab.advance(60);
  expect(mirrorOf('kube-apiserver')?.spec?.containers[0]?.livenessProbe?.httpGet?.path).toBe('/livez');
  const { probes } = lab.cluster.sim.nodes[0]!.kubelet.timers();
  expect(JSON.stringify(probes)).not.toMatch(/etcd|kube-apiserver|kube-scheduler|kube-controller-manager/);
});

test('without etcd, the API server fails its liveness probe and is restarted', async () => {
  await type(`mv ${MANIFESTS}/etcd.yaml /root`, 60_000);
  expect(runs('kube-apiserver')).toBe(true);
  await lab.advance(25);
  expect(runs('kube-apiserver')).toBe(false);
  await type(`mv /root/etcd.yaml ${MANIFESTS}`, 60_000);
  expect(mirrorOf('kube-apiserver')?.status?.containerStatuses).toMatchObject([{ ready: true, restartCount: 1 }]);
  expect(eventsOf('kube-apiserver')).toEqual(
    expect.arrayContaining([
      'Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 500',
      'Killing: Container kube-apiserver failed liveness probe, will be restarted',
    ]),
  );
}, 30_000);

test('a probe of the wrong port fails, although the component works', async () => {
  await type(`sed -i 's/containerPort: 10259/containerPort: 10251/' ${MANIFESTS}/kube-scheduler.yaml`, 30_000);
  expect(runs('kube-scheduler')).toBe(true);
  expect(mirrorOf('kube-scheduler')?.status?.containerStatuses).toMatchObject([{ ready: false }]);
  expect(eventsOf('kube-scheduler').join()).toMatch(/Startup probe failed: .*10251: connect: connection refused/);
}, 30_000);
