import type { Deployment, Pod, Probe } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { isRolledOut } from './deployments.ts';
import { inPod } from './in-pod.ts';
import { listObjects } from './objects.ts';
import { targetPods } from './target-pods.ts';

type Spec = CheckSpecs['hang'];

const LONGEST_WAIT_MS = 15 * 60_000;
/** The programs of a copy start again, and the kubelet needs a moment to report a restart. */
const MARGIN_MS = 20_000;
const STRIDE_MS = 5_000;
const COMMAND_STRIDE_MS = 10;
const EXPECTED = 'a restart after a hang, and none without one';

const failed = (observed: string): CheckResult => ({ passed: false, expected: EXPECTED, observed });

/** On a copy of the cluster, a container is restarted when its program hangs, and only then. */
export const hang: CheckType<'hang'> = {
  kind: 'hang',
  async run(spec, context) {
    const { cluster, memory, reportProgress } = context;
    const deployments = await listObjects({ kind: 'Deployment', namespace: spec.namespace }, context);
    const deployment = deployments.find(({ metadata }) => metadata.name === spec.deployment) as Deployment | undefined;
    if (!deployment) return failed(`There is no Deployment ${spec.deployment}.`);
    const waitMs = longestReactionMs(deployment);
    if (waitMs === undefined) return failed('No container has a liveness probe.');
    if (waitMs > LONGEST_WAIT_MS) return failed(`A restart could take over ${LONGEST_WAIT_MS / 60_000} minutes.`);
    const template = JSON.stringify(deployment.spec?.template);
    if (memory.get('template') === template) return memory.get('result') as CheckResult;
    if (!isRolledOut(deployment)) return failed('This is tried once all Pods are up to date and ready.');

    const copies = cluster.capability('copies');
    if (!copies) return failed('Only a simulated cluster can try this.');
    reportProgress?.('Trying it on a copy of the cluster…');
    const copy = await copies.capture()();
    // Both hold the objects of the original, where nothing hangs.
    const { lists: _lists, keptLists: _keptLists, ...rest } = context;
    try {
      const result = await experiment(spec, waitMs, { ...rest, cluster: copy.cluster });
      memory.set('template', template).set('result', result);
      return result;
    } finally {
      await copy[Symbol.asyncDispose]();
    }
  },
};

/** The time within which a failing probe restarts its container. Undefined without a probe. */
function longestReactionMs({ spec }: Deployment): number | undefined {
  const { containers = [], terminationGracePeriodSeconds: podGrace = 30 } = spec?.template.spec ?? {};
  const secondsOf = (probe: Probe): number => {
    const { initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3 } = probe;
    const grace = probe.terminationGracePeriodSeconds ?? podGrace;
    return initialDelaySeconds + (periodSeconds + timeoutSeconds) * (failureThreshold + 1) + grace;
  };
  const seconds = containers.flatMap(({ livenessProbe }) => (livenessProbe ? secondsOf(livenessProbe) : []));
  return seconds.length > 0 ? Math.max(...seconds) * 1_000 + MARGIN_MS : undefined;
}

async function experiment(spec: Spec, waitMs: number, copy: CheckContext): Promise<CheckResult> {
  // A probe that always fails would restart a hung program too.
  if (await restartsWithin(waitMs, spec, copy))
    return failed('On a copy of the cluster, a container was restarted although nothing in it hung.');
  const container = await withTime(stopProcess(spec, copy), copy);
  if (container === undefined) return failed(`No container runs \`${spec.process}\`.`);
  if (await restartsWithin(waitMs, { ...spec, container }, copy))
    return { passed: true, expected: EXPECTED, observed: '' };
  return failed(
    `On a copy of the cluster, \`${spec.process}\` hung for ${waitMs / 1_000} seconds and was not restarted. ` +
      'A program that hangs still has its files, its process and its open port.',
  );
}

/** @returns the name of the container that runs it */
async function stopProcess(spec: Spec, copy: CheckContext): Promise<string | undefined> {
  const [pod] = await targetPods(spec, copy);
  const run = `killall -STOP ${shellQuote(spec.process)}`;
  for (const { name } of pod?.spec?.containers ?? [])
    if ((await inPod.run({ ...spec, container: name, run }, copy)).passed) return name;
  return undefined;
}

async function restartsWithin(ms: number, spec: Spec & { container?: string }, copy: CheckContext): Promise<boolean> {
  const list = (): Promise<Pod[]> => withTime(targetPods(spec, copy), copy);
  const restartsOf = ({ status }: Pod): number =>
    (status?.containerStatuses ?? [])
      .filter(({ name }) => name === (spec.container ?? name))
      .reduce((sum, { restartCount }) => sum + restartCount, 0);
  const before = new Map((await list()).map((pod) => [pod.metadata?.uid, restartsOf(pod)]));
  for (let left = ms; left > 0; left -= STRIDE_MS) {
    await advance(STRIDE_MS, copy);
    if ((await list()).some((pod) => restartsOf(pod) > (before.get(pod.metadata?.uid) ?? 0))) return true;
  }
  return false;
}

async function advance(ms: number, { cluster, signal }: CheckContext): Promise<void> {
  signal.throwIfAborted();
  await cluster.capability('time')!.advance(ms);
}

/** The clock of a copy is paused, so a command would never end by itself. */
async function withTime<T>(work: Promise<T>, copy: CheckContext): Promise<T> {
  const progress = { isDone: false };
  void Promise.allSettled([work]).then(() => (progress.isDone = true));
  while (!progress.isDone) await advance(COMMAND_STRIDE_MS, copy);
  return work;
}
