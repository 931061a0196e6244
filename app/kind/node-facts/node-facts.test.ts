// The samples are what the scripts printed on a kind worker with Kubernetes 1.34 and containerd 1.7. It ran a static
// Pod, a Pod with a Secret in its arguments, and nginx, whose first container was killed.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import { ifReadable, isUnreadable } from '../../contracts/inspection/node-facts.ts';
import type { NetworkCut } from '../../contracts/ipc/map.ts';
import { kindNodeFacts, type KindNodeFactsOptions } from './kind-node-facts.ts';

const NODE = 'dev-worker';
const sample = (name: string) => readFileSync(path.join(import.meta.dirname, 'samples', `${name}.txt`), 'utf8');

function nodeWith(name: string, state: 'running' | 'paused' = 'running') {
  const clock = new VirtualClock({ start: 0, paused: true });
  const execute = vi.fn<KindNodeFactsOptions['execute']>().mockResolvedValue({ output: sample(name) });
  const nodes: ReturnType<KindNodeFactsOptions['nodes']>[number][] = [{ name: NODE, role: 'worker', state }];
  const cuts: NetworkCut[] = [];
  return { clock, execute, nodes, cuts, ...kindNodeFacts({ clock, execute, nodes: () => nodes, cuts: () => cuts }) };
}

it('finds a restarted container in its old sandbox', async () => {
  const pods = ifReadable(await nodeWith('pods').pods(NODE))!;
  const sandboxOf = (name: string) => ifReadable(pods.sandboxes)!.find(({ pod }) => pod.includes(name))!;
  expect(pods).toMatchObject({
    kubelet: 'running',
    servesCri: true,
    reachesApiServer: true,
    manifests: [{ pod: 'default/hello-dev-worker' }],
  });
  expect(sandboxOf('web')).toMatchObject({
    isReady: true,
    address: '10.244.1.3',
    containers: [
      { image: 'nginx:1.27', state: 'exited', exitCode: 137 },
      { state: 'running', process: { cpuLimitMillis: 250, memoryLimitBytes: 64 * 1024 ** 2 } },
    ],
  });
  const processOf = (name: string) => sandboxOf(name).containers.at(-1)!.process!;
  const sharedBy = (name: string) =>
    processOf(name).namespaces.flatMap(({ type, id, nodeId }) => (id === nodeId ? type : []));
  expect([sharedBy('web'), sharedBy('kube-proxy')]).toEqual([['user'], ['net', 'uts', 'user']]);
  expect(sandboxOf('kube-proxy').usesHostNetwork).toBe(true);
  expect([processOf('hello').command, processOf('guard').command]).toEqual([['sleep', '3600'], ['sleep']]);
});

it('does not take a stopped containerd for an empty node', async () => {
  const pods = ifReadable(await nodeWith('pods-stopped').pods(NODE))!;
  expect(pods).toMatchObject({
    kubelet: 'stopped',
    runtime: 'stopped',
    servesCri: false,
    reachesApiServer: false,
    manifests: { length: 1 },
  });
  expect(isUnreadable(pods.sandboxes)).toBe(true);
});

it('reads a set-up that is healthy, then edited, then failing', async () => {
  const setup = async (name: string) => ifReadable(await nodeWith(name).setup(NODE))!;
  const healthy = await setup('setup');
  expect(healthy.packages.map(({ version }) => version)).toEqual(['1.7.24', '1.34.3', '1.34.3', '1.34.3']);
  expect(healthy).toMatchObject({
    kubelet: {
      version: '1.34.3',
      startsAtBoot: true,
      files: [
        { loaded: { 'authorization.mode': 'Webhook' } },
        { loaded: { server: 'https://dev-control-plane:6443' } },
      ],
    },
    certificates: [{ commonName: 'system:node:dev-worker' }],
    podNetwork: { usedFile: '10-kindnet.conflist', range: '10.244.1.0/24' },
    forwarding: { isOn: true },
    swap: { isOn: false },
  });
  const { kubelet: edited } = await setup('setup-edited');
  expect(edited).toMatchObject({
    startsAtBoot: false,
    files: [{ isChangedSinceStart: true }, { isChangedSinceStart: false }],
  });
  expect(isUnreadable(edited.files[0]!.loaded)).toBe(true);
  const { kubelet: failing } = await setup('setup-failing');
  expect(failing.activity).toBe('failing');
  expect(failing.error).toMatch(/^failed to construct .*root.crt: no such file or directory$/);
});

it.each([
  ['failing', '17:13:21'],
  ['running', '17:13:30'],
])('takes a kubelet that systemd started again at 17:13:21 for %s at %s', async (activity, time) => {
  const { setup, execute } = nodeWith('setup');
  const restarted = sample('setup').replace('MainPID', 'NRestarts=4\nMainPID');
  execute.mockResolvedValue({ output: `${restarted}@@ now\n${Date.parse(`2026-12-31T${time}Z`) / 1_000}\n` });
  expect(await setup(NODE)).toMatchObject({ kubelet: { activity } });
});

it.each([
  [['running'], [], true],
  [['paused'], [], false],
  [['running'], [{ nodes: [NODE] }], false],
  [['running', 'paused'], [], 'not known'],
] as const)(
  'with control planes that are %j and the cuts %j, an open connection means %s',
  async (states, made, reaches) => {
    const { pods, nodes, cuts } = nodeWith('pods');
    nodes.push(...states.map((state, index) => ({ name: `cp-${index}`, role: 'control-plane' as const, state })));
    cuts.push(...made);
    expect(ifReadable(ifReadable(await pods(NODE))!.reachesApiServer) ?? 'not known').toBe(reaches);
  },
);

it('reads what is wrong with the files', async () => {
  const { setup, execute } = nodeWith('setup');
  const warning = String.raw`"Using lenient decoding as strict decoding failed" err="strict decoding error: unknown field \"maxPodz\""`;
  const broken = sample('setup').replace('cgroupDriver:', 'maxPods: [5\ncgroupDriver:');
  execute.mockResolvedValue({ output: `${broken}@@ unknown-keys\n${warning}\n@@ cni 05-bad.conflist\njunk\n` });
  const { kubelet, podNetwork } = ifReadable(await setup(NODE))!;
  expect(kubelet.files[0]!.unknownKeys).toEqual(['maxPodz']);
  expect(kubelet.files[0]!.error).toMatch(/^line \d+: /);
  expect(podNetwork.invalidFile).toBe('05-bad.conflist');
});

it('reads rules and routes', async () => {
  const network = ifReadable(await nodeWith('network').network(NODE))!;
  const rulesOf = (name: string) => ifReadable(network.rules)!.filter(({ service }) => service === name);
  const web = { endpoints: [{ address: '10.244.1.3', port: 80 }], sessionAffinitySeconds: 10_800 };
  expect(rulesOf('default/web')).toMatchObject([
    { ...web, address: '10.96.183.45', port: 80 },
    { ...web, address: '', port: 30_080 },
  ]);
  expect(rulesOf('default/empty')).toMatchObject([{ address: '10.96.248.125', endpoints: [] }]);
  expect(rulesOf('kube-system/kube-dns:dns')).toMatchObject([{ protocol: 'UDP', endpoints: { length: 2 } }]);
  expect(network.isProxyRunning).toBe(true);
  expect(network.routes.map(({ to }) => to)).toEqual(['10.244.0.0/24', '10.244.1.2', '10.244.1.3', '10.244.1.4']);
});

it('reads only when asked, and each container once', async () => {
  const { pods, execute, clock } = nodeWith('pods');
  const [first] = await Promise.all([pods(NODE), pods(NODE)]);
  await clock.advance(60_000);
  expect(execute).toHaveBeenCalledOnce();
  execute.mockResolvedValue({ output: sample('pods').replaceAll(/^\{"createdAt.*\n/gm, '') });
  expect(await pods(NODE)).toEqual(first);
  expect(execute.mock.lastCall![1].at(-1)!.split(' ')).toHaveLength(11);
});

it('says so when a node is frozen, before or during a reading', async () => {
  expect(await nodeWith('pods', 'paused').pods(NODE)).toEqual({ unreadable: 'dev-worker is frozen.' });
  const { pods, execute, clock } = nodeWith('pods');
  execute.mockReturnValue(new Promise(() => {}));
  const [answer] = await Promise.all([pods(NODE), clock.advance(30_000)]);
  expect(answer).toEqual({ unreadable: 'dev-worker does not answer.' });
});
