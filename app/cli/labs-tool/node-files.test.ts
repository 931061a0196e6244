// Checks of a node's files, which count only once its programs have read them.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parseChapter } from '../../course/index.ts';
import { runOnNode } from '../../grading/checks/on-node.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

const CONFIG = '/var/lib/kubelet/config.yaml';
const MANIFESTS = '/etc/kubernetes/manifests';

async function open(check: object): Promise<void> {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'one', title: 'One', minutes: 1 };
  const never = { id: 'never', cel: 'false' };
  const steps = [{ id: 'do', checks: [{ id: 'it', failure_message: 'A tip.', ...check }, never] }];
  await bench.open(parseChapter(`---\n${JSON.stringify({ ...head, difficulty: 'beginner', steps })}\n---\n`, 'one'));
}

/** What the check finds after the command, as text. Undefined: it passes. */
async function findingAfter(run: string, node = 'worker-1'): Promise<string | undefined> {
  await runOnNode({ node, run }, bench.run.context());
  await bench.pass(30_000);
  await bench.run.check();
  const { state, finding = '', tip = '' } = bench.stepView('do').checks[0]!;
  return state === 'passing' ? undefined : `${finding} ${tip}`.replaceAll(/<[^>]+>/g, '');
}

test('a file counts once the running kubelet has loaded its settings', async () => {
  await open({ onNode: { node: 'worker-1', run: `grep -q maxPods ${CONFIG}`, loadedBy: 'kubelet' } });
  expect(await findingAfter(`echo 'maxPods: 50' >> ${CONFIG}`)).toContain(
    `has not loaded the latest change to ${CONFIG}`,
  );
  expect(await findingAfter('systemctl restart kubelet')).toBeUndefined();
  expect(await findingAfter(`echo '# a note' >> ${CONFIG}`)).toBeUndefined();
  expect(await findingAfter('echo KUBELET_EXTRA_ARGS=--max-pods=9 > /etc/default/kubelet')).toContain('to its flags');
  expect(await findingAfter('systemctl stop kubelet')).toContain('The kubelet on worker-1 is not running.');
});

test('a static Pod whose manifest does not parse is told as that, and without the tip', async () => {
  await open({ cel: "pods.exists(p, named(p, 'default', 'hello-worker-1') && p.spec.containers[0].name == 'web')" });
  expect(await findingAfter('true')).toContain('A tip.');
  const finding = await findingAfter(`mkdir -p ${MANIFESTS}; echo 'kind: [Pod' > ${MANIFESTS}/a.yaml`);
  expect(finding).toMatch(/The kubelet on worker-1 cannot parse \/etc\/kubernetes\/manifests\/a.yaml: .*line \d/);
  expect(finding).not.toContain('A tip.');
  const spec = { containers: [{ name: 'other', image: 'nginx:1.27' }] };
  const pod = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hello' }, spec });
  expect(await findingAfter(`echo '${pod}' > ${MANIFESTS}/b.yaml`)).not.toContain('cannot parse');
});

test('so is that of a control plane component', async () => {
  await open({ component: { id: 'kube-scheduler', running: true } });
  expect(await findingAfter(`mkdir -p ${MANIFESTS}; echo 'kind: [' > ${MANIFESTS}/a.yaml`)).toBeUndefined();
  const finding = await findingAfter(
    `echo 'kind: [' > ${MANIFESTS}/kube-scheduler.yaml; systemctl restart kubelet`,
    'control-plane',
  );
  expect(finding).toContain(`cannot parse ${MANIFESTS}/kube-scheduler.yaml`);
  expect(finding).not.toContain('worker-1');
});
