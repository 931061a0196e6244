import { afterEach, beforeEach, expect, test } from 'vitest';
import { typeOnNode } from '../sim/addons/control-plane/testing.ts';
import { TestLab } from './testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  lab.cluster.sim.clock.pause();
}, 30_000);
afterEach(() => lab.close());

const MANIFESTS = '/etc/kubernetes/manifests';

test.each(['kube-apiserver', 'kube-scheduler', 'etcd'])(
  '%s does not start without its manifest',
  async (id) => {
    const { sim } = lab.cluster;
    await typeOnNode(sim, `mv ${MANIFESTS}/${id}.yaml /tmp`, 0, 30_000);
    expect(await lab.run(`component start ${id}`)).toContain('its container is not running');
    expect(sim.component(id)?.running).toBe(false);

    await typeOnNode(sim, `mv /tmp/${id}.yaml ${MANIFESTS}`, 0, 30_000);
    expect(sim.component(id)?.running).toBe(true);
    await lab.run(`component stop ${id}`);
    expect(await lab.run(`component start ${id}`)).toBe(`${id} started\n`);
  },
  30_000,
);

test('a bare name means every worker, and a kubelet without its runtime says that it exits', async () => {
  expect(await lab.run('component stop kubelet container-runtime')).toBe(
    'kubelet/worker-1 stopped\ncontainer-runtime/worker-1 stopped\n',
  );
  expect(lab.cluster.sim.component('kubelet/control-plane')?.running).toBe(true);
  expect(await lab.run('component start kubelet')).toBe('kubelet/worker-1 started, but exited at once\n');
});

test('a component that runs and is refused is not said to have started', async () => {
  await typeOnNode(lab.cluster.sim, 'sed -i s/:6443/:6444/ /etc/kubernetes/scheduler.conf');
  await lab.run('component stop scheduler');
  expect(await lab.run('component start scheduler')).toBe('kube-scheduler started\n');
  await lab.advance(30);
  expect(await lab.run('component start scheduler')).toContain('is already running. To restart it, stop it first.');
});

test('an unknown name is an error that also tells what was switched before it', async () => {
  expect(await lab.run('component stop kube-scheduler kublet')).toMatch(
    /no component named kublet.*kube-scheduler stopped/,
  );
});

test('takes the names that the map shows', async () => {
  expect(await lab.run('component stop runtime proxy/worker-1 scheduler controllers')).toBe(
    ['container-runtime/worker-1', 'kube-proxy/worker-1', 'kube-scheduler', 'kube-controller-manager']
      .map((id) => `${id} stopped\n`)
      .join(''),
  );
  expect(await lab.run('component start container runtime')).toBe('container-runtime/worker-1 started\n');
  expect(await lab.run('component stop API server')).toBe('kube-apiserver stopped\n');
});

test('takes the usual short names, and answers a slip with the nearest name alone', async () => {
  expect(await lab.run('component stop controller-manager')).toBe('kube-controller-manager stopped\n');
  expect(await lab.run('component start controller manager')).toBe('kube-controller-manager started\n');
  expect(await lab.run('component start api-server')).toBe('kube-apiserver started\n');
  expect(await lab.run('component start etcd kube-schedular')).toMatch(/\nDid you mean kube-scheduler\?\n$/);
  expect(await lab.run('component start all')).not.toContain('lab component start');
});

test('`all` stops nothing, and is told a command that stops everything', async () => {
  const stopped = () => lab.cluster.sim.components.filter(({ running }) => !running).map(({ id }) => id);
  const [, command] = /run: lab (.*)/.exec(await lab.run('component stop all'))!;
  expect(stopped()).toEqual([]);
  await lab.run(command!);
  expect(stopped()).toEqual(expect.arrayContaining(['etcd', 'kube-scheduler', 'kubelet/worker-1']));
});
