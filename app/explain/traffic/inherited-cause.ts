// A restart repairs nothing if the cause that Why named for a failed request holds for the new Pod too.
import { isDeepStrictEqual } from 'node:util';
import type { Container, Pod, Stored } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { containersOf, containerStatusesOf } from '../objects/pods.ts';
import { isServing, podsOf, workloadOf } from '../objects/workloads.ts';
import { configReadBy, dataChangedAt } from '../why/causes/config-changes.ts';
import { cannotConnect } from '../why/causes/container-activity.ts';
import { causeOfCall } from '../why/causes/recorded-facts.ts';
import { firstFinding, rootOf, type Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { NO_INDEX } from '../why/lifetime/log-lines.ts';
import type { FailedAnswer, Heir } from '../why/lifetime/seen-failure.ts';
import { causeInLines, isStillOnRoute, linesDuring, reachedApp, wouldReachApp } from './gone-cause.ts';
import { dialledService, type Outcome } from './outcome.ts';
import { whyFailed } from './why-failed.ts';

type CauseFor = (pod: Stored<Pod>, context: Investigation) => Finding | undefined;

/**
 * Finds the Pods that have taken the place of the request's Pod, which is the app's or else the client's, and have its fault.
 * @param then the cluster when the request failed
 */
export function heirsFinder(
  outcome: Outcome,
  answer: FailedAnswer | undefined,
  then: Investigation,
): (context: Investigation) => Heir[] {
  const app = reachedApp(outcome);
  const known = app ?? outcome.client.pod;
  if (!known) return () => [];
  const pod = { ...known, kind: 'Pod' };
  const causeFor = app ? causeInApp(pod, outcome, answer, then) : causeOnTheWay(outcome, then.now);
  const knownCauseFor: CauseFor = (one, context) => {
    const cause = causeFor(one, context);
    const root = cause && rootOf(cause);
    return root?.state ? undefined : root;
  };
  if (app && !knownCauseFor(pod, then)) return () => [];
  const workload = workloadOf(pod, then);
  return (context) =>
    podsOf(workload, context)
      .filter((next) => isServing(next) && isStillOnRoute(outcome, app && next, context))
      .flatMap((next) => {
        const cause = knownCauseFor(next, context);
        return cause ? { pod: next, cause } : [];
      });
}

function causeInApp(
  app: Stored<Pod>,
  outcome: Outcome,
  answer: FailedAnswer | undefined,
  then: Investigation,
): CauseFor {
  const logs = answer ? linesDuring(answer, then) : [];
  // The request chose this folder. Any other host or file is the choice of the Pod's settings.
  const ofRequest = logs.map((log) => ({ ...log, lines: log.lines.filter((line) => NO_INDEX.test(line)) }));
  const last = outcome.connections.at(-1)!;
  const awaited = last.outcome === 'connected' ? undefined : dialledService(last, then);
  return (pod, context) => {
    if (pod !== app && !hasSameSettings(app, pod, context)) return causeInLines(pod, ofRequest, context);
    const service = awaited && context.objects.get(refOf(awaited));
    return (
      causeInLines(pod, logs, context) ??
      firstFinding(answer?.failedCalls, ({ host, port }) => causeOfCall(pod, host, port, context)) ??
      (service && cannotConnect(pod, service, undefined, context))
    );
  };
}

function causeOnTheWay(outcome: Outcome, failedAt: number): CauseFor {
  return (pod, context) => {
    const again = { ...outcome, client: { ...outcome.client, pod, node: pod.spec?.nodeName } };
    return wouldReachApp(again, failedAt, context) ? undefined : whyFailed(again, context);
  };
}

const settingsOf = (
  { image, command, args, env, envFrom, volumeMounts = [] }: Container,
  pod: Stored<Pod>,
): unknown => {
  // Each Pod has another name for the volume of its token, so only the paths and sources are compared.
  const mounts = volumeMounts.map(({ name, ...mount }) => [
    mount,
    { ...pod.spec?.volumes?.find((volume) => volume.name === name), name: undefined },
  ]);
  return { image, command, args, env, envFrom, mounts };
};

/** Whether the new Pod runs what the old one ran. The old one may have missed a change of its ConfigMaps and Secrets. */
function hasSameSettings(old: Stored<Pod>, next: Stored<Pod>, context: Investigation): boolean {
  const [was, is] = [old, next].map((pod) => containersOf(pod.spec).map((container) => settingsOf(container, pod)));
  const starts = containerStatusesOf(old).flatMap(({ state }) => state?.running?.startedAt ?? []);
  const startedAt = Math.min(...starts.map(Date.parse));
  const configs = containersOf(old.spec).flatMap((container) => configReadBy(old, container));
  return isDeepStrictEqual(was, is) && configs.every((one) => dataChangedAt(one, startedAt, context) === undefined);
}
