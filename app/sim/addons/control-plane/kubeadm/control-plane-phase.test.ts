import { expect, it } from 'vitest';
import { LATEST_RELEASE } from '../../../../contracts/kubernetes.ts';
import { ClusterBench } from '../../../testing.ts';
import { typeOnNode } from '../testing.ts';
import { clusterConfigurationText } from './configuration.ts';

const bench = new ClusterBench({ workers: 1 });
const on = (node: number, line: string) => typeOnNode(bench.cluster, line, node, 30_000);
const files = () => bench.cluster.nodes[0]!.machine.files;
const pathOf = (phase: string) => `/etc/kubernetes/manifests/kube-${phase}.yaml`;
const manifestOf = (phase: string) => files().readText(pathOf(phase));
const PHASE = 'kubeadm init phase control-plane';
const HEAD = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';

it.each(['apiserver', 'controller-manager', 'scheduler'])('brings back a lost %s as it was', async (phase) => {
  const before = manifestOf(phase);
  const component = bench.cluster.component(`kube-${phase}`)!;
  files().write('/root/config.yaml', clusterConfigurationText({}));
  await on(0, `rm ${pathOf(phase)}`);
  expect(component.running).toBe(false);
  expect(await on(0, `${PHASE} ${phase} --config /root/config.yaml`)).toBe(
    `[control-plane] Creating static Pod manifest for "kube-${phase}"\n`,
  );
  expect(manifestOf(phase)).toBe(before);
  expect(component.running).toBe(true);
});

it('replaces edited manifests, and without a Pod network leaves its flags out', async () => {
  const scheduler = manifestOf('scheduler');
  files().write(pathOf('scheduler'), 'broken');
  const output = await on(0, `${PHASE} all`);
  expect(output).toMatch(/^\[control-plane\] Using manifest folder "\/etc\/kubernetes\/manifests"\n/);
  expect(output).toContain('[simulator] No Pod network was given.');
  expect(manifestOf('scheduler')).toBe(scheduler);
  expect(manifestOf('controller-manager')).not.toMatch(/cidr|ip-range/);
  expect(bench.cluster.controllerManager.running).toBe(true);
  await on(0, `${PHASE} controller-manager --pod-network-cidr 10.244.0.0/16`);
  expect(manifestOf('controller-manager')).toContain('--cluster-cidr=10.244.0.0/16');
});

it('takes the version and extra arguments from the file', async () => {
  const extra = 'scheduler: { extraArgs: [{ name: leader-elect, value: "false" }] }';
  files().write('/root/config.yaml', `${HEAD}kubernetesVersion: ${LATEST_RELEASE}\n${extra}`);
  await on(0, `${PHASE} scheduler --config /root/config.yaml`);
  expect(manifestOf('scheduler').match(/--leader-elect=.*/g)).toEqual(['--leader-elect=false']);
  expect(manifestOf('scheduler')).toContain(`kube-scheduler:${LATEST_RELEASE}`);
});

it.each([
  ['', '', `${PHASE} scheduler`],
  ['kube-scheduler', '', 'unknown command'],
  ['scheduler now', '', 'unknown command "now"'],
  ['scheduler --dry-run', '', 'is not simulated'],
  ['scheduler --kubernetes-version v1.2.3', '', 'is not simulated'],
  ['scheduler --config none', '', 'unable to read config from "none"'],
  ['scheduler --config /root/c --kubernetes-version 1', HEAD, "can not mix '--config' with arguments [kubernetes-"],
  ['scheduler --config /root/c', 'kind: ConfigMap', 'no InitConfiguration or ClusterConfiguration kind'],
  ['scheduler --config /root/c', 'a: [', 'error converting YAML'],
  ['scheduler --config /root/c', `${HEAD}scheduler: 1`, 'wrong type of scheduler'],
  ['scheduler --config /root/c', `${HEAD}imageRepository: mine`, 'imageRepository is not simulated'],
  ['scheduler --config /root/c', `${HEAD}---\nkind: InitConfiguration`, 'is not simulated'],
  ['all --config /root/c', `${HEAD}networking: { podSubnet: 10.0.0.0/8 }`, 'is not simulated'],
])('writes nothing for "%s" with %j', async (words, config, message) => {
  files().write('/root/c', config);
  files().write(pathOf('scheduler'), 'untouched');
  expect(await on(0, `${PHASE} ${words}`)).toContain(message);
  expect(manifestOf('scheduler')).toBe('untouched');
});

it('is not simulated on a worker', async () => {
  expect(await on(1, `${PHASE} scheduler`)).toContain('Run it on a control plane node.');
});
