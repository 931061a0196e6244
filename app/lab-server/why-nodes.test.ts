// Why says of a node what the drawing of its set-up shows. Each case has a worker of its own.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { runOnNode } from '../grading/checks/on-node.ts';
import { DELIVERY, manifest, TestLab } from './testing.ts';

const setPort = (from: number, to: number): string => `sed -i s/:${from}/:${to}/ /etc/kubernetes/kubelet.conf`;
const NO_CRI = `echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; systemctl restart containerd`;

const CASES: [name: string, script: string, said: RegExp][] = [
  ['a bad CNI file', 'echo junk > /etc/cni/net.d/05-bad.conflist', /^broken: .*05-bad.conflist, which is not valid/],
  ['no CNI file', 'rm /etc/cni/net.d/*', /^broken: .*net.d has no usable file/],
  ['a disabled unit', 'systemctl disable kubelet', /^healthy: .*will not after a reboot/],
  ['no forwarding', 'sysctl -w net.ipv4.ip_forward=0', /^healthy: .*IP forwarding is off/],
  [
    'a repaired kubeconfig',
    `${setPort(6443, 6444)}; systemctl restart kubelet; sleep 5; ${setPort(6444, 6443)}`,
    /^broken: .*edited since: restart kubelet/,
  ],
  ['no CRI plugin', NO_CRI, /^broken: .*disabled_plugins.*Correct that, and restart containerd/],
];
const nodeOf = (index: number): string => `worker-${index + 1}`;

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(CASES.length);
  for (const [index, [, run]] of CASES.entries()) await runOnNode({ node: nodeOf(index), run }, lab);
  await lab.advance(60);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function said(node: string): Promise<string> {
  const { verdict, summary } = await lab.why(`node/${node}`);
  return `${verdict}: ${summary}`;
}

it.each(CASES.map(([name, , words], index) => [name, nodeOf(index), words] as const))(
  'explains a node with %s',
  (_, node, words) => expect.poll(() => said(node), DELIVERY).toMatch(words),
);

it('says that a deleted Node stays away until its kubelet restarts', async () => {
  await lab.cluster.client.raw('DELETE', '/api/v1/nodes/worker-3');
  await lab.advance(15);
  await expect.poll(() => said('worker-3'), DELIVERY).toMatch(/^broken: .*stays away until you restart that kubelet/);
  expect(await lab.run('why')).toContain('Node worker-3 does not exist, although its kubelet runs');
  await runOnNode({ node: 'worker-3', run: 'systemctl restart kubelet' }, lab);
  await lab.advance(15);
  await expect.poll(() => said('worker-3'), DELIVERY).toMatch(/^healthy/);
});

it('does not blame the command that started a kubelet which still runs', async () => {
  const run = 'sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet';
  await runOnNode({ node: 'worker-3', run }, lab);
  await lab.run('component stop kubelet/worker-3');
  await lab.run('component start kubelet/worker-3');
  await lab.advance(30);
  await expect.poll(() => said('worker-3'), DELIVERY).toContain('clientCAFile');
  expect(await lab.why('node/worker-3')).not.toHaveProperty('changedBy');
});

it('calls a cordon no fault', async () => {
  await lab.apply('default', manifest('Node', 'control-plane', { spec: { unschedulable: true } }));
  await expect
    .poll(() => said('control-plane'), DELIVERY)
    .toBe('healthy: Node control-plane is Ready, but cordoned, so it takes no new Pods.');
  expect(await lab.run('why')).not.toContain('cordoned');
});
