import type { ScenarioResult } from '../../contracts/explain/rehearsal.ts';
import type { KubeObject, Pod, Stored } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { isFinished, isReady } from '../../explain/objects/pods.ts';
import { captureCluster, playScenario } from '../../explain/rehearsal/play.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { evaluateOver } from './expression.ts';
import { listObjects } from './objects.ts';

/** A change in one of these can change a result. */
const INPUT_KINDS = [
  'Pod',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'Service',
  'Ingress',
  'HTTPRoute',
  'NetworkPolicy',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
  'ConfigMap',
  'Secret',
  'Node',
];
/** A Pod that has not become ready or gone in this time is taken as it is. */
const SETTLING_MS = 30_000;

/** A scenario of `lab rehearse` ends with a verdict. It is played again only after the cluster has changed. */
export const rehearsal: CheckType<'rehearsal'> = {
  kind: 'rehearsal',
  async run(spec, context) {
    const verdicts = spec.verdict === 'either' ? ['survived', 'failed'] : [spec.verdict];
    const expected = `the scenario ${spec.scenario} is ${verdicts.join(' or ')}`;
    const result = await resultOf(spec, context);
    if ('observed' in result) return { passed: false, expected, ...result };
    return { passed: verdicts.includes(result.verdict), expected, observed: result.summary };
  },
};

/** @returns the result, or why there is none yet */
async function resultOf(
  { target, scenario, rate, when, byLearner }: CheckSpecs['rehearsal'],
  context: CheckContext,
): Promise<ScenarioResult | Pick<CheckResult, 'observed' | 'isWaiting'>> {
  const { cluster, memory, signal, reportProgress } = context;
  if (when !== undefined && (await evaluateOver(when, context)) !== true)
    return { observed: 'This is rehearsed once you have made your change.' };
  if (byLearner)
    return (await context.rehearsals?.latestResult(scenario, target)) ?? { observed: 'You have not rehearsed this.' };
  // A cluster without the gateway add-on serves no HTTPRoute.
  const lists = await Promise.all(INPUT_KINDS.map((kind) => listObjects({ kind }, context).catch(() => [])));
  const objects = lists.flat().filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''));
  if (areChanging(objects.filter(({ kind }) => kind === 'Pod') as Stored<Pod>[], context))
    return { observed: 'Waiting for Pods to start or stop…', isWaiting: true };
  const inputs = inputsOf(objects, context);
  if (memory.get('inputs') !== inputs) {
    const onProgress = (simulatedMs: number): void =>
      reportProgress?.(`Rehearsing on a copy: minute ${Math.floor(simulatedMs / 60_000) + 1}…`);
    onProgress(0);
    const { result } = await playScenario(scenario, {
      openCopy: captureCluster(cluster),
      target: { to: target, rate },
      signal,
      onProgress,
    });
    memory.set('inputs', inputs).set('result', result);
  }
  return memory.get('result') as ScenarioResult;
}

function areChanging(pods: readonly Stored<Pod>[], { cluster, memory, now: realNow }: CheckContext): boolean {
  const now = cluster.capability('time')?.state.now ?? realNow;
  const unsettled = pods
    .filter((pod) => pod.metadata.deletionTimestamp !== undefined || !(isReady(pod) || isFinished(pod)))
    .map(({ metadata }) => metadata.uid)
    .join();
  if (memory.get('unsettled') !== unsettled) memory.set('unsettled', unsettled).set('unsettledSince', now);
  return unsettled !== '' && now - (memory.get('unsettledSince') as number) < SETTLING_MS;
}

function inputsOf(
  objects: readonly (KubeObject & { spec?: unknown; data?: unknown })[],
  { cluster }: CheckContext,
): string {
  const standIns = cluster.capability('standIns');
  return JSON.stringify([
    objects.map((object) => [
      object.metadata.uid,
      object.metadata.labels,
      object.spec,
      object.data,
      isReady(object as Stored<Pod>),
    ]),
    standIns?.list().map((pod) => standIns.serversIn(pod)),
    cluster
      .capability('components')
      ?.list()
      .map(({ running }) => running),
  ]);
}
