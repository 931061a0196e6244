import { expect, it, onTestFinished } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { healthIn } from '../shared/component-health.ts';
import { KindMachines } from './machines.ts';
import { NodeParts } from './parts.ts';
import type { KindProvider } from './provider.ts';
import { CONTROL_PLANE_PODS, stopStaticPod } from './static-pods.ts';
import { KindSwitches } from './switches.ts';

/** A control plane node that can stop its static Pods, and answers every script with its survey. */
function fakeContainer(): object {
  const off = new Set<string>();
  return {
    exec({ Cmd }: { Cmd: string[] }) {
      for (const name of CONTROL_PLANE_PODS) if (Cmd[2] === stopStaticPod(name)) off.add(name);
      const lines = CONTROL_PLANE_PODS.map((name) => (off.has(name) ? `off ${name}` : `on ${name} alive`));
      return { start: () => [Buffer.from(lines.join('\r\n'))], inspect: () => ({ ExitCode: 0 }) };
    },
  };
}

async function afterStopping(ids: string[], names: string[]): Promise<KindSwitches> {
  const containers = new Map(names.map((name) => [name, fakeContainer()]));
  const nodes = names.map((name) => ({ name, role: 'control-plane', state: 'running' }));
  const kind = {
    get: () => ({ nodes }),
    container: (name: string) => containers.get(name),
    markCut() {},
  } as unknown as KindProvider;
  const options = { kind, name: 'test', onTrouble: (message: string) => expect.fail(message) };
  const parts = new NodeParts({ ...options, clock: new RealClock(), onLook: (seen) => machines.sawContainers(seen) });
  const machines: KindMachines = new KindMachines({ ...options, parts });
  onTestFinished(() => [parts, machines].forEach((one) => one.dispose()));
  const switches = new KindSwitches(parts, machines);
  await switches.refresh();
  for (const id of ids) switches.stop(id);
  await switches.settled();
  return switches;
}

it.each([
  ['etcd', ['a'], ['etcd'], true],
  ['kube-scheduler', ['a'], ['kube-scheduler'], false],
  ['etcd/b', ['a', 'b', 'c'], ['etcd/b'], false],
  ['etcd', ['a', 'b', 'c'], ['etcd/a', 'etcd/b', 'etcd/c'], true],
])('stopping %s on the nodes %j switches %j off', async (id, nodes, off, isApiStopped) => {
  const switches = await afterStopping([id], nodes);
  expect(switches.switchedOff()).toEqual(off);
  expect(switches.isApiStopped).toBe(isApiStopped);
});

it.each([
  [['etcd/a', 'kube-apiserver/b'], undefined],
  [['kube-apiserver/a', 'etcd/b', 'etcd/c'], 'etcd/b'],
  [['kube-apiserver', 'etcd/c'], 'kube-apiserver/a'],
])('with %j stopped, the component to start is %s', async (ids, blocking) => {
  expect((await afterStopping(ids, ['a', 'b', 'c'])).blockingComponent).toBe(blocking);
});

it.each([
  ['off', 'start-pre', 'crashing'],
  ['on', 'auto-restart', 'crashing'],
  ['off', 'dead', 'stopped'],
])('a kubelet that is %s at the start of a survey, and %s at its end, is %s', async (power, state, health) => {
  const output = `${power} kubelet\r\nunit kubelet SubState ${state}\r\nunit kubelet NRestarts 40`;
  const exec = () => ({ start: () => [Buffer.from(output)], inspect: () => ({ ExitCode: 0 }) });
  const nodes = [{ name: 'a', role: 'worker', state: 'running' }];
  const kind = { get: () => ({ nodes }), container: () => ({ exec }) } as unknown as KindProvider;
  const parts = new NodeParts({ kind, name: 'test', clock: new RealClock(), onLook() {}, onTrouble: expect.fail });
  onTestFinished(() => parts.dispose());
  await parts.refresh();
  expect(healthIn(parts.list(), 'kubelet/a')).toBe(health);
});

/** A worker that answers each survey with the next of `answers`: its output, and its exit code. */
function workerAnswering(...answers: [string | Promise<string>, number][]) {
  const worker = { name: 'a', role: 'worker', state: 'running' };
  function exec() {
    const [output, ExitCode] = answers.shift()!;
    return { start: async () => [Buffer.from(await output)], inspect: () => ({ ExitCode }) };
  }
  const kind = { get: () => ({ nodes: [{ ...worker }] }), container: () => ({ exec }) } as unknown as KindProvider;
  const parts = new NodeParts({ kind, name: 'test', clock: new RealClock(), onLook() {}, onTrouble: expect.fail });
  onTestFinished(() => parts.dispose());
  return { worker, parts };
}

it('does not take a power failure during a survey for a stopped kubelet', async () => {
  // As on a real node: systemd ends first, so systemctl fails, and then the script is killed.
  const { worker, parts } = workerAnswering(
    ['on container-runtime\r\non kubelet\r\non kube-proxy', 0],
    ['on container-runtime\r\noff kubelet', 137],
  );
  await parts.refresh();
  const before = parts.list();
  await parts.refresh();
  expect(parts.list()).toEqual(before);
  worker.state = 'stopped';
  await parts.refresh();
  expect(parts.switchedOff()).toEqual(['node/a']);
});

it('keeps a kubelet started when a slow survey from before the start ends', async () => {
  let endSurvey!: (output: string) => void;
  const slow = new Promise<string>((resolve) => (endSurvey = resolve));
  const { parts } = workerAnswering([slow, 0], ['on kubelet', 0]);
  const earlier = parts.refresh();
  await parts.refresh();
  endSurvey('off kubelet');
  await earlier;
  expect(parts.switchedOff()).toEqual([]);
});
