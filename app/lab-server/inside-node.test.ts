// A node's drawings, read as text while a simulated node is broken and repaired.
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { NodeInside, NodePart } from '../contracts/explain/inside-node.ts';
import { nodeInside } from '../explain/inside/node.ts';
import { runOnNode } from '../grading/checks/on-node.ts';
import { asText } from '../shared/inside-node/as-text.ts';
import { nodeScene } from '../shared/inside-node/scene.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab } from './testing.ts';

const WORKER = 'worker-1';
const HERE = { nodeName: WORKER };
const CONFIG = '/var/lib/kubelet/config.yaml';
const MANIFESTS = '/etc/kubernetes/manifests';

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(1);
  await lab.apply('default', deployment({}, HERE), service());
  await lab.advance(20);
}, 120_000);
afterAll(() => lab.close());
// The tests share one cluster.
beforeEach(() => setDisposableTracker(undefined));

const look = (part: NodePart, node = WORKER) => nodeInside(lab.context.explanations, node, part);

function textOf(inside: NodeInside, details: string[] = [], earlier?: NodeInside): string {
  const scene = nodeScene(inside, { details }, earlier);
  return [...asText(scene).map((line) => line.join(' | ')), scene.sentence].join('\n');
}

async function shows(part: NodePart, pattern: RegExp, details: string[] = [], earlier?: NodeInside): Promise<void> {
  const read = async () => textOf(await look(part, earlier?.facts.node), details, earlier);
  await expect.poll(read, DELIVERY).toMatch(pattern);
}

async function run(line: string, seconds = 0, node = WORKER): Promise<string> {
  const { code, output } = await runOnNode({ node, run: line }, lab);
  expect(code, output).toBe(0);
  if (seconds > 0) await lab.advance(seconds);
  // The first line echoes the command.
  return output.split('\n')[1]?.trim() ?? '';
}

test.each([WORKER, 'control-plane'])('nothing is marked on the healthy node %s', async (node) => {
  for (const part of ['pods', 'setup', 'network'] as const) {
    const read = async () => JSON.stringify(nodeScene(await look(part, node), { details: ['*'] }));
    await expect.poll(read, DELIVERY).not.toMatch(/"tone":"(differs|failed)"|"verdict":"(?!agrees)/);
  }
});

test('files make the control plane', async () => {
  const pattern = /^kube-apiserver.yaml \| .* running$[^]*These files make the control plane/m;
  await shows('pods', pattern, [], await look('pods', 'control-plane'));
});

test('a restart is a new container in the old sandbox, which unfolds into its process', async () => {
  const running = async () => (await run('crictl ps -q --name app')).slice(0, 13);
  const old = await running();
  await run(`crictl stop ${old}`, 5);
  await shows('pods', new RegExp(`${old}, exited.*\n.*${await running()}, running[^]*in the same sandbox`));
  const pid = await run('pgrep -o nginx');
  await shows('pods', new RegExp(`PID ${pid} [^]*net .* separate[^]*user .* the node's`), ['web']);
}, 60_000);

test('a static Pod follows its file, and not its mirror', async () => {
  const pod = JSON.stringify({ apiVersion: 'v1', ...manifest('Pod', 'hello', { spec: podSpec() }) });
  await run(`echo '${pod}' > ${MANIFESTS}/hello.yaml`, 30);
  await shows('pods', /runs hello.yaml from the disk/);
  const { client } = lab.cluster;
  await client.delete({ ...(await client.resolveKind(undefined, 'Pod')), namespace: 'default' }, 'hello-worker-1');
  await lab.advance(70);
  await shows('pods', /mirror Pod is newer than the container/);
  await run(`systemctl stop kubelet; rm ${MANIFESTS}/hello.yaml`);
  await shows('pods', /has no file \| .*still running[^]*The kubelet does not run/);
  await run('systemctl start kubelet', 10);
}, 60_000);

test('a rule rewrites a request, and goes stale without kube-proxy', async () => {
  await lab.run(`http web.default ${WORKER}`);
  await shows('network', /route on this node, web-.*, latest request connected\nThe kernel rewrote/);
  await lab.run(`component stop kube-proxy/${WORKER}`);
  const replaced = deployment({ env: [{ name: 'A', value: 'b' }] }, HERE, { replicas: 2 });
  await lab.apply('default', replaced, { ...service(), metadata: { name: 'late' } });
  await lab.advance(20);
  await shows('network', /not in the rule[^]*no longer listed\nThe rule is out of date: it sends all/, ['web']);
  await shows('network', /no rule for late/, ['late']);
  await lab.run(`component start kube-proxy/${WORKER}`);
  await lab.advance(10);
  await shows('network', /50 %.*\n.*50 %.*\nThe kernel rewrites/, ['late']);
}, 60_000);

test('an edit waits for a restart, a unit says why it fails, and a repair keeps the earlier state', async () => {
  await run('sed -i s/ca.crt/root.crt/ /var/lib/kubelet/config.yaml');
  await shows('setup', /edited, but not restarted\n.*root.crt \| still .*ca.crt/);
  await run('systemctl restart kubelet', 2);
  await shows('setup', /keeps exiting, .*root.crt/);
  const broken = await look('setup');
  await run('sed -i s/root.crt/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet', 5);
  await shows('setup', /was keeps exiting[^]*ca.crt, was .*root.crt/, ['kubelet'], broken);
}, 60_000);

test.each([
  ['systemctl disable kubelet', 'systemctl enable kubelet', /runs, but will not after a reboot/],
  ['mv /etc/sysctl.d/k8s.conf /root', 'mv /root/k8s.conf /etc/sysctl.d', /will be off after a reboot/],
  ['mv /etc/cni/net.d/* /root', 'mv /root/*.conflist /etc/cni/net.d', /has no usable file/],
])(
  '%s is marked',
  async (fault, repair, sentence) => {
    await run(fault);
    await shows('setup', sentence);
    await run(repair, 10);
    expect(textOf(await look('setup'))).toContain('agrees with what is on its disk');
  },
  60_000,
);

test('a changed flag of the control plane stands beside its running value', async () => {
  const before = await look('setup', 'control-plane');
  await run(`sed -i s/leader-elect=true/leader-elect=false/ ${MANIFESTS}/kube-scheduler.yaml`, 30, 'control-plane');
  await shows('setup', /--leader-elect \| false, was true \| false/, ['control-plane'], before);
}, 60_000);

test.each([
  [
    'a missing manifest',
    `mv ${MANIFESTS}/kube-scheduler.yaml /root`,
    `mv /root/kube-scheduler.yaml ${MANIFESTS}`,
    /kube-scheduler \| no manifest, was v.* \| not running[^]*needs kube-scheduler/,
  ],
  [
    'an unknown key',
    `echo 'maxPodz: 5' >> ${CONFIG}; systemctl restart kubelet`,
    `sed -i /maxPodz/d ${CONFIG}; systemctl restart kubelet`,
    /maxPodz \| 5, was not set \| unknown key/,
  ],
  [
    'a syntax error',
    `echo 'maxPods: [5' >> ${CONFIG}`,
    `sed -i '$d' ${CONFIG}`,
    /config.yaml \| cannot be parsed.*line \d+/,
  ],
  [
    'a bad CNI file',
    'echo junk > /etc/cni/net.d/05-bad.conflist',
    'rm /etc/cni/net.d/05-bad.conflist',
    /That is 05-bad.conflist/,
  ],
])(
  '%s is read from the machine',
  async (_, fault, repair, text) => {
    const before = await look('setup', 'control-plane');
    await run(fault, 30, 'control-plane');
    await shows('setup', text, [], before);
    await run(repair, 30, 'control-plane');
    expect(nodeScene(await look('setup', 'control-plane')).verdict).toBe('agrees');
  },
  60_000,
);

test.each(['etcd', 'kube-scheduler', 'kube-proxy/control-plane'])(
  'Pods says that %s is switched off',
  async (id) => {
    const before = await look('pods', 'control-plane');
    await lab.run(`component stop ${id}`);
    await shows('pods', new RegExp(`${id.split('/')[0]} is switched off`), [], before);
    await lab.run(`component start ${id}`);
    await lab.advance(30);
  },
  60_000,
);

test('failing probes add up', async () => {
  const livenessProbe = { tcpSocket: { port: 81 }, failureThreshold: 10 };
  await lab.apply('default', manifest('Pod', 'deaf', { spec: podSpec({ livenessProbe }, HERE) }));
  await lab.advance(30);
  await shows('pods', /liveness probe failed \d of 10/);
}, 60_000);

test('110 Pods fold, and without the machine only the API server speaks', async () => {
  const inside = await look('pods');
  if (inside.part !== 'pods' || 'unreadable' in inside.facts.api) throw new Error('The API server must answer.');
  const { api } = inside.facts;
  const pods = Array.from({ length: 110 }, (_, at) => ({ ...api.pods[0]!, pod: `a/p${at}`, podUid: `${at}` }));
  const text = textOf({
    part: 'pods',
    facts: { ...inside.facts, api: { ...api, pods }, machine: { unreadable: 'Off.' } },
  });
  expect(text).toMatch(/^p0 .* last reported as Running$[^]*^10\d more Pods[^]*^Off.$/m);
});

test('without its runtime, a machine says itself what runs', async () => {
  const running = () => {
    const machine = lab.cluster
      .capability('machines')
      .list()
      .find(({ name }) => name === WORKER);
    return machine?.running?.filter(({ name }) => name.startsWith('web-')).length;
  };
  await run('systemctl stop containerd', 1);
  expect(running()).toBe(2);
  await run('pkill -9 nginx', 1);
  expect(running()).toBe(0);
  await run('systemctl start containerd', 30);
  expect(running()).toBeUndefined();
}, 60_000);

test('a kubelet that is cut off hears of no deletion, and forgets its Pods in a restart', async () => {
  const { client } = lab.cluster;
  const evicted = () =>
    lab.cluster
      .capability('timers')
      .read()
      .countdowns.flatMap(({ end, object }) => (end === 'eviction' ? object.name : []));
  await lab.run(`network cut ${WORKER} control-plane`);
  await lab.advance(70);
  expect(evicted()).toContain('deaf');
  await client.delete({ ...(await client.resolveKind(undefined, 'Pod')), namespace: 'default' }, 'deaf');
  await lab.advance(1);
  expect(evicted()).not.toContain('deaf');
  await shows('pods', /deaf is marked for deletion on the API server, which the kubelet cannot reach/);
  await shows('network', /kube-proxy \| {2}\| running, no answer, last wrote/);
  await run('systemctl restart kubelet', 5);
  await shows('pods', /has no list of Pods/);
}, 60_000);
