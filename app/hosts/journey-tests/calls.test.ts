import { afterEach, beforeEach, expect, it } from 'vitest';
import type { JourneyView } from '../../contracts/explain/journey.ts';
import { manifest, podSpec, service, TestLab } from '../../lab-server/testing.ts';

const POD = '/api/v1/namespaces/default/pods/web';
let lab: TestLab;
let terminal = 0;

beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.apply('default', manifest('Pod', 'web', { spec: podSpec({}, { nodeName: 'worker-1' }) }));
  await lab.advance(40);
});
afterEach(() => lab.close());

/** Sends a request as a typed command would, and lets a call that hangs time out. */
async function command(path: string, body?: object): Promise<JourneyView> {
  const { journeys } = lab.context.explanations;
  const commandLine = `kubectl ${++terminal}`;
  journeys.mark({ terminal, commandLine, startedAt: Date.now() });
  const upgrade = /exec|attach|portforward/.test(path) && { connection: 'Upgrade', upgrade: 'websocket' };
  const headers = { 'user-agent': 'kubectl/v1', 'kubectl-session': commandLine, ...upgrade };
  const answered = lab.cluster.client.raw(body ? 'POST' : 'GET', path, { headers, body }).catch(() => {});
  const id = (): number | undefined => journeys.list().find((one) => one.command === commandLine)?.id;
  await expect.poll(id, { timeout: 10_000 }).toBeDefined();
  await lab.advance(31);
  await answered;
  return journeys.get(id())!;
}

const messagesOf = ({ frames }: JourneyView): string[] =>
  frames.map(({ from, to, badge }) => `${from} > ${to}: ${badge}`);

it('follows logs to the kubelet and back, and shows the call until a fault', async () => {
  const { hops } = await command(`${POD}/log`);
  expect(hops.map(({ summary }) => summary)).toEqual([
    'kubectl asked the API server for the logs of Pod web.',
    'The API server called the kubelet on worker-1 for the logs of Pod web.',
    "The kubelet on worker-1 answered the API server's call.",
    'The API server passed the answer on to kubectl.',
  ]);
  const { journeys } = lab.context.explanations;
  expect(journeys.latestCall).toEqual({ callee: 'kubelet/worker-1', title: 'logs', outcome: 'answered' });
  await lab.run('network cut worker-1');
  expect(journeys.latestCall).toBeUndefined();
});

it.each([
  ['component stop kubelet/worker-1', 'connection refused'],
  ['network cut worker-1 control-plane', 'timed out'],
  ['node stop worker-1', 'no route to host'],
])('after lab %s, a call to the kubelet ends with "%s"', async (fault, badge) => {
  await lab.run(fault);
  const titles = { log: 'logs', exec: 'exec', attach: 'attach', portforward: 'port-forward' };
  for (const [subresource, title] of Object.entries(titles)) {
    const journey = await command(`${POD}/${subresource}`);
    expect(messagesOf(journey).slice(1)).toEqual([
      `kube-apiserver > kubelet/worker-1: ${title}`,
      `kube-apiserver > kubelet/worker-1: ${badge}`,
      'kube-apiserver > you: error (500)',
    ]);
    expect(journey.beats.at(-1)).toMatchObject({ title: 'The call fails', failed: true });
  }
});

it('names the Pod that answers for an APIService', async () => {
  const journey = await command('/apis/metrics.k8s.io/v1beta1/nodes');
  expect(messagesOf(journey)[2]).toMatch(/^pod\/kube-system\/metrics-server-\S+ > kube-apiserver: answered$/);
});

it('shows a failed call to a webhook, also when its failure policy hides that', async () => {
  const webhook = {
    name: 'guard.example.test',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy: 'Ignore',
    clientConfig: { service: { namespace: 'default', name: 'web', port: 80 } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
  };
  await lab.apply('default', service(), manifest('ValidatingWebhookConfiguration', 'guard', { webhooks: [webhook] }));
  const journey = await command('/api/v1/namespaces/default/secrets', { metadata: { name: 'key' } });
  expect(messagesOf(journey).slice(1)).toEqual([
    'kube-apiserver > service/default/web: webhook',
    'kube-apiserver > service/default/web: connection refused',
    'kube-apiserver > kube-apiserver: allowed and valid',
    'kube-apiserver > etcd: stored',
  ]);
});
