import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Deployment, Pod, StatefulSet, Stored } from '../../../contracts/k8s/index.ts';
import { BROKEN_CONTAINER } from '../../../shared/rehearsal.ts';
import { listed } from '../../why/words.ts';
import { isServing, nameOf, podsOf } from '../../objects/workloads.ts';
import { whyUnsettled } from '../causes.ts';
import type { Trial } from '../trial.ts';
import type { Ending, Scenario } from './scenario.ts';

const NEW_VERSION = 'rehearsal.orrery.internal/new-version';

const isNew = ({ metadata }: Stored<Pod>): boolean => metadata.annotations?.[NEW_VERSION] !== undefined;
const frontPods = ({ app, state }: Trial): Stored<Pod>[] => app.front.flatMap((ref) => podsOf(ref, state.context));
const isRolledOut = (trial: Trial): boolean => trial.isSettled && frontPods(trial).every(isNew);

export const rollout: Scenario = {
  title: 'A new version',
  async play(trial) {
    const obstacle = obstacleToRollout(trial);
    if (obstacle) return obstacle;
    for (const workload of trial.app.front) await release(trial, workload);
    const names = listed(trial.app.front.map(nameOf));
    trial.announce('new version', `A new version of ${names} rolls out.`);
    if (await trial.until(() => isRolledOut(trial)))
      return {
        verdict: 'survived',
        summary: `Every Pod of ${names} was replaced without losing a request.`,
      };
    const summary = `The rollout did not finish. ${whyUnsettled(trial)}`;
    return { verdict: 'failed', headline: 'stuck', summary, cure: 'strategy' };
  },
};

export const badRelease: Scenario = {
  title: 'A broken version',
  async play(trial) {
    const obstacle = obstacleToRollout(trial);
    if (obstacle) return obstacle;
    // A probe that no version passes stops a broken one too, and that is no protection.
    const isUnready = frontPods(trial).some((pod) => pod.status?.phase === 'Running' && !isServing(pod));
    const doubt = isUnready && `Pods of the current version do not become ready either. ${whyUnsettled(trial)}`;
    const containers = trial.app.front.map((workload) => servingContainer(trial, workload));
    for (const [index, workload] of trial.app.front.entries())
      await release(trial, workload, { [BROKEN_CONTAINER]: containers[index]! });
    trial.announce('broken version', 'A version rolls out whose Pods start but never serve.');
    await trial.until(() => isRolledOut(trial));
    const broken = frontPods(trial).filter(isNew);
    if (broken.some(isServing)) {
      const summary = 'Broken Pods counted as ready and replaced working ones.';
      return { verdict: 'failed', headline: 'rolled out', summary, cure: 'readiness' };
    }
    if (doubt) return { verdict: 'unknown', summary: doubt };
    if (!broken.some(({ status }) => status?.phase === 'Running'))
      return {
        verdict: 'unknown',
        summary: `No Pod of the new version started. ${whyUnsettled(trial)}`,
      };
    const summary = 'The broken Pods never became ready, so the rollout stopped and the old Pods kept serving.';
    return { verdict: 'survived', summary };
  },
};

function release(trial: Trial, workload: ObjectRef, more: Readonly<Record<string, string>> = {}): Promise<void> {
  return trial.patch(workload, {
    spec: { template: { metadata: { annotations: { [NEW_VERSION]: 'true', ...more } } } },
  });
}

function obstacleToRollout({ app, state }: Trial): Ending | undefined {
  const { objects } = state.context;
  for (const ref of app.front) {
    const because = (reason: string): Ending => ({
      verdict: 'unknown',
      summary: `${nameOf(ref)} ${reason}.`,
      cure: 'strategy',
    });
    const strategy = objects.get<StatefulSet>(ref)?.spec?.updateStrategy;
    if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(ref.kind))
      return because('belongs to no Deployment, so it has no rollouts');
    if (objects.get<Deployment>(ref)?.spec?.paused) return because('is paused, so nothing rolls out');
    if (strategy?.type === 'OnDelete' || strategy?.rollingUpdate?.partition)
      return because('has an update strategy that leaves old Pods running');
  }
  return undefined;
}

/** The name of the container that has answered the visitors, or else of the first. */
function servingContainer({ requests, history, state }: Trial, workload: ObjectRef): string {
  const records = history.podsOf(workload);
  const connections = requests.samples.flatMap((sample) => sample.connections);
  for (const { address, port } of connections) {
    const record = records.find((one) => one.address === address);
    const container = record && history.serverOf(record, port);
    if (container) return container.name;
  }
  return state.context.objects.get<Deployment>(workload)!.spec!.template.spec!.containers[0]!.name;
}
