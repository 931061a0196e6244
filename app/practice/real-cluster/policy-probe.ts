// Every cluster stores NetworkPolicies, but kind's network plug-in enforces them only where the kernel has nftables queues.
import type { Clock } from '../../base/clock/index.ts';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { Namespace, Pod } from '../../contracts/k8s/index.ts';
import { letTimePass } from '../../grading/settle.ts';

const IMAGE = 'busybox:1.36';
const PORT = 8080;
const START_LIMIT_MS = 90_000;
/** A plug-in learns of a new Pod only after it has started. */
const ENFORCEMENT_LIMIT_MS = 8_000;
const ANSWER_LIMIT_MS = 3_000;
const POLL_MS = 500;
const OWNER = { id: '(NetworkPolicy probe)', title: 'NetworkPolicy probe' };
const NAMESPACES = { group: '', version: 'v1', resource: 'namespaces' };
const POLICIES = { group: 'networking.k8s.io', version: 'v1', resource: 'networkpolicies' };
const PROBING: Notice = {
  id: 'task-setup',
  severity: 'info',
  title: 'Checking whether this cluster enforces NetworkPolicies',
  message: 'The task needs that. The check runs two Pods and takes about half a minute.',
};

interface ProbeOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly notify: (notice: Notice) => void;
}

const results = new WeakMap<Cluster, boolean | { readonly failure: string }>();

/** What `probePolicies` found. Undefined: they are enforced, or the cluster was not probed. */
export function whyNoPolicies(cluster: Cluster): string | undefined {
  const result = results.get(cluster) ?? true;
  if (result === true) return undefined;
  if (result === false) return 'It needs NetworkPolicies, which this cluster does not enforce.';
  return `It needs NetworkPolicies, and Orrery could not check whether this cluster enforces them. ${result.failure}`;
}

/** Tries a policy between two Pods, unless the answer is known. No workspace may be open on the cluster. Never rejects. */
export async function probePolicies(cluster: Cluster, options: ProbeOptions): Promise<void> {
  if (typeof results.get(cluster) === 'boolean') return;
  const { signal, notify } = options;
  const ownership = cluster.capability('ownership');
  notify(PROBING);
  try {
    // As a workspace of its own, it leaves nothing behind after a kill.
    await ownership?.enter(OWNER, { signal });
    results.set(cluster, await isEnforced(cluster, options).finally(() => ownership?.clear({ signal })));
  } catch (error) {
    results.set(cluster, { failure: toErrorData(error).message });
  }
}

async function isEnforced(cluster: Cluster, { clock, signal }: ProbeOptions): Promise<boolean> {
  const { client } = cluster;
  const becomesTrue = async (limitMs: number, isTrue: () => Promise<boolean>): Promise<boolean> => {
    for (let waited = 0; waited < limitMs; waited += POLL_MS) {
      if (await isTrue()) return true;
      await letTimePass(cluster, POLL_MS, clock, signal);
    }
    return false;
  };
  // If this fails, the nodes may still pull it.
  await cluster
    .capability('images')
    ?.load([IMAGE], { report() {} }, signal)
    .catch(() => signal.throwIfAborted());
  const created = await client.create<Namespace>(NAMESPACES, { metadata: { generateName: 'orrery-probe-' } });
  const namespace = created.metadata!.name!;
  const pods = { ...NAMESPACES, resource: 'pods', namespace };
  const spec = { podSelector: { matchLabels: { probe: 'closed' } }, policyTypes: ['Ingress'] };
  await client.create({ ...POLICIES, namespace }, { metadata: { name: 'deny' }, spec });
  const accounts = { ...pods, resource: 'serviceaccounts' };
  await becomesTrue(START_LIMIT_MS, async () => (await client.get(accounts, 'default')) !== undefined);
  for (const name of ['open', 'closed']) await client.create(pods, server(name));

  const reaches = async (from: string, to: string): Promise<boolean> => {
    const { status } = (await client.get<Pod>(pods, to)) ?? {};
    if (!status?.podIP) return false;
    const host = status.podIP.includes(':') ? `[${status.podIP}]` : status.podIP;
    const request = { pod: `${namespace}/${from}`, timeoutMs: ANSWER_LIMIT_MS, silent: true };
    return cluster
      .capability('inside')!
      .get(`http://${host}:${PORT}/`, request)
      .then(Boolean, () => false);
  };
  // Otherwise a network that is broken would look like one that enforces the policy.
  const works = async (): Promise<boolean> => (await reaches('closed', 'open')) && reaches('open', 'open');
  const areReady = async (): Promise<boolean> =>
    (await client.list<Pod>(pods)).items.every(({ status }) => status?.containerStatuses?.[0]?.ready);
  if (!(await becomesTrue(START_LIMIT_MS, areReady)))
    throw new OrreryError('probe-failed', `Pods with the image ${IMAGE} did not start.`);
  const isBlocked = await becomesTrue(ENFORCEMENT_LIMIT_MS, async () => !(await reaches('open', 'closed')));
  if (isBlocked && !(await works())) throw new OrreryError('probe-failed', 'Its Pods do not reach each other.');
  return isBlocked;
}

const server = (name: string): Pod => ({
  metadata: { name, labels: { probe: name } },
  spec: {
    containers: [
      {
        name: 'server',
        image: IMAGE,
        command: ['httpd', '-f', '-p', String(PORT)],
        readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 1 },
      },
    ],
  },
});
