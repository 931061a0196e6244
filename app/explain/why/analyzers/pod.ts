import type { Container, ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { claimsOf, containerStatusesOf, containersOf, isFinished, isReady } from '../../objects/pods.ts';
import { ATTACHED_ELSEWHERE, attachedElsewhere } from '../causes/attachments.ts';
import { componentDown } from '../causes/components.ts';
import { changedConfiguration, missingConfiguration } from '../causes/configuration.ts';
import { eventTime } from '../../objects/object-index.ts';
import { changedFiles } from '../causes/changes.ts';
import { crashCause } from '../causes/crashes.ts';
import { withWaitingHook } from '../causes/helm.ts';
import { imageUnavailable } from '../causes/images.ts';
import { initRunning } from '../causes/init-containers.ts';
import { causeInLog } from '../causes/log-causes.ts';
import { nodeDown } from '../causes/node-down.ts';
import { olderTemplate } from '../causes/older-template.ts';
import {
  allowanceSeconds,
  errorsBehindProbe,
  failingProbe,
  hasOutlastedProbe,
  killedBy,
  mayBeStarting,
} from '../causes/probes.ts';
import { unfinishedHook } from '../causes/post-start.ts';
import { unusableProfile } from '../causes/profiles.ts';
import { hasRecovered } from '../causes/repeated-failures.ts';
import { notScheduled } from '../causes/scheduling.ts';
import { outlivesWork } from '../causes/sidecars.ts';
import { runningSeconds, untilDeadline, wasReady } from '../causes/start-up.ts';
import { mirrorNote } from '../causes/static-pods.ts';
import { about, faultOnly, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { joined, named } from '../words.ts';
import { lockedOut } from '../causes/locked-out.ts';

/** A Pod that is not running and ready. */
export const podAnalyzer: Analyzer<Pod> = {
  kinds: ['Pod'],
  analyze(pod, context) {
    const phase = pod.status?.phase;
    if (pod.metadata.deletionTimestamp) return undefined;
    const ending = isFinished(pod) && endedByCluster(pod, context);
    const outcome = phase === 'Failed' ? 'has failed' : 'shows as Completed, but was stopped';
    if (ending) return resultOf(about(pod, ending, { isOnlyObserved: true }), pod, `${named(pod)} ${outcome}.`);
    if (phase === 'Succeeded') return undefined;
    const node = pod.spec?.nodeName;
    const failing = (symptom: string, cause: Finding | undefined, evidence?: string): Finding =>
      about(pod, `${named(pod)} ${symptom}.`, {
        evidence: [evidence, faultOnly(cause) && mirrorNote(pod, context)],
        because: (faultOnly(cause) && olderTemplate(pod, context, cause)) ?? cause,
      });
    const unscheduled = conditionOf(pod, 'PodScheduled')?.message?.split(/ (?:no new claims|preemption:)/)[0];
    if (!node) return failing('is Pending: it has no node', notScheduled(pod, context), unscheduled);
    const down = phase === 'Failed' ? undefined : nodeDown(node, context);
    const trouble = context.objects.get({ kind: 'Node', name: node }) ? 'is not working' : 'does not exist';
    if (down) return resultOf(down, pod, `${named(pod)} is assigned to node ${node}, which ${trouble}.`);
    const switchedOff = componentBehind(pod, context);
    if (switchedOff) return resultOf(switchedOff, pod, `${named(pod)} is not doing its work.`);
    const because =
      firstFinding(containerStatusesOf(pod), (status) => containerProblem(pod, status, context)) ??
      outlivesWork(pod, context) ??
      (isReady(pod) ? undefined : notStarted(pod, context));
    return because && failing(symptomOf(pod, context), because);
  },
};

/** An evicted Pod whose containers exit with 0 can end as Succeeded, and without a reason. */
function endedByCluster(pod: Stored<Pod>, context: Investigation): string | undefined {
  const { phase, reason, message } = pod.status ?? {};
  if (reason === 'Evicted' || (reason && phase === 'Failed')) return `${reason}: ${message}`;
  const { reason: by, message: disruption } = conditionOf(pod, 'DisruptionTarget') ?? {};
  const eviction = by === 'TerminationByKubelet' ? disruption : context.warning(pod, /^Evicted$/);
  return eviction && `The kubelet on ${pod.spec?.nodeName} evicted the Pod: ${eviction}`;
}

function symptomOf(pod: Stored<Pod>, context: Investigation): string {
  if (isReady(pod)) return 'has restarted recently';
  if (pod.status?.phase === 'Failed') return 'has failed';
  const status = context.objects.cells(pod)['Status'] ?? pod.status?.phase;
  return status === 'Running' ? 'is running but not ready' : `is not ready: its status is ${status}`;
}

function containerProblem(pod: Stored<Pod>, status: ContainerStatus, context: Investigation): Finding | undefined {
  const container = containersOf(pod.spec).find(({ name }) => name === status.name);
  if (!container) return undefined;
  const { waiting, running, terminated } = status.state ?? {};
  const isInit = Boolean(pod.spec?.initContainers?.includes(container)) && container.restartPolicy !== 'Always';
  if (terminated?.exitCode === 0 && (isInit || pod.spec?.restartPolicy !== 'Always')) return undefined;
  if (running) {
    if (isFlapping(pod, container, status, context)) return previousCrash(pod, container, status, context);
    if (isInit) return withWaitingHook(initRunning(pod, container, context), pod, context);
    return status.ready ? undefined : withWaitingHook(notReady(pod, container, status, context), pod, context);
  }
  const message = waiting?.message ?? '';
  if (/^Create|Hook/.test(waiting?.reason ?? '')) {
    const past = about(pod, `Container ${container.name} could not start: ${message}.`);
    return (
      missingConfiguration(pod, context) ??
      unusableProfile(pod, container, message) ??
      context.ifOutdated({ ...past, ...latestTry(pod, context) }, ...changedConfiguration(pod, message, context)) ??
      about(pod, `Container ${container.name} cannot start: ${message}`)
    );
  }
  const hook = container.lifecycle?.postStart && context.warning(pod, /^FailedPostStartHook$/);
  if (hook) return about(pod, `The postStart hook of container ${container.name} fails.`, { evidence: [hook] });
  return imageUnavailable(pod, container, status, context) ?? crashCause(pod, container, status, context);
}

/** The status of a component's Pod does not say that the component was switched off, or is locked out. */
function componentBehind({ metadata, spec }: Stored<Pod>, context: Investigation): Finding | undefined {
  const name = metadata.namespace === 'kube-system' && (metadata.labels?.['component'] ?? metadata.labels?.['k8s-app']);
  const ids = name ? [`${name}/${spec?.nodeName}`, name] : [];
  const id = ids.find(context.healthOf);
  // It is meant to rest while the learner's program does its work.
  if (!id || id === context.cluster.capability('programs')?.current?.replaces) return undefined;
  // The Pod's own status and log tell more about a container that has ended.
  const hasEnded =
    context.healthOf(id) === 'crashing' || context.cluster.capability('diagnostics')?.endedWithContainer(id);
  return context.stoppedComponents.has(id) && !hasEnded ? componentDown(id, context) : lockedOut(id, context);
}

/** A container in a crash loop is running for part of the time. */
function isFlapping(pod: Stored<Pod>, container: Container, status: ContainerStatus, context: Investigation): boolean {
  const last = status.lastState?.terminated;
  // containerd gives this reason to the containers that it finds dead when their node has booted.
  if (!last || last.reason === 'Unknown') return false;
  const hasNeverPassed =
    killedBy('liveness', pod, container, context) && !hasOutlastedProbe(pod, container.livenessProbe, last);
  if (status.ready && status.restartCount < 2 && last.reason !== 'OOMKilled' && !hasNeverPassed) return false;
  const lastRunMs = context.ageMs(last.startedAt) - context.ageMs(last.finishedAt);
  return !hasRecovered(context.ageMs(status.state?.running?.startedAt), lastRunMs);
}

/** A failure that only the previous log explains may be over, although it still counts. */
function previousCrash(
  pod: Stored<Pod>,
  container: Container,
  status: ContainerStatus,
  context: Investigation,
): Finding | undefined {
  const crash = crashCause(pod, container, status, context);
  if (!status.ready || !crash?.quotesLog || crash.because || crash.state) return crash;
  const since =
    'That was its previous run. It is ready now, and counts as recovered once it has kept running for a while.';
  return { ...crash, summary: joined([crash.summary, since]) };
}

function notReady(
  pod: Stored<Pod>,
  container: Container,
  status: ContainerStatus,
  context: Investigation,
): Finding | undefined {
  const type = container.startupProbe && !status.started ? 'startup' : 'readiness';
  const probe = container[`${type}Probe`];
  if (!probe) return undefined;
  const left = allowanceSeconds(probe) - runningSeconds(pod, container, context);
  const reported = failingProbe(pod, container, type, context);
  if (!reported) {
    const summary = `Container ${container.name} has not passed its ${type} probe yet (initialDelaySeconds: ${probe.initialDelaySeconds ?? 0}).`;
    return left > 0 ? about(pod, summary, { state: 'waiting' }) : undefined;
  }
  const output = context.warning(pod, /^Unhealthy$/) ?? '';
  const errors = errorsBehindProbe(reported, pod, container, context);
  const because = reported.because ?? causeInLog(pod, container, probe.exec ? [...errors, output] : errors, context);
  const failure = { ...reported, because };
  if (type === 'readiness' && mayBeStarting(failure, pod, container, context) && !wasReady(pod, container, context))
    return untilDeadline(failure, pod, container, context);
  if (left <= 0 || because || /HTTP 4\d\d/.test(failure.summary)) return failure;
  const limit = type === 'startup' ? ` It may still be starting: the kubelet waits about ${left} s more.` : '';
  return { ...failure, summary: failure.summary + limit, state: 'waiting' };
}

/** The kubelet's backoff for a volume ends at two minutes and two seconds. */
const LONGEST_MOUNT_WAIT_MS = 122_000;

function latestTry(pod: Stored<Pod>, context: Investigation): { at: number | undefined; longestWaitMs: number } {
  const event = context.events(pod).find(({ type }) => type === 'Warning');
  return { at: event && eventTime(event), longestWaitMs: LONGEST_MOUNT_WAIT_MS };
}

function notStarted(pod: Stored<Pod>, context: Investigation): Finding {
  if (pod.status?.phase !== 'Pending') {
    const gate = pod.spec?.readinessGates?.find(
      ({ conditionType }) => conditionOf(pod, conditionType)?.status !== 'True',
    );
    if (gate) return about(pod, `Nothing has set the condition of its readiness gate ${gate.conditionType} to True.`);
    return context.inProgress(pod, 'The kubelet has not reported all containers as ready.');
  }
  const missing =
    missingConfiguration(pod, context) ??
    faultOnly(firstFinding(claimsOf(pod), context.follow)) ??
    attachedElsewhere(pod, context);
  if (missing) return missing;
  const [latest] = context.events(pod);
  if (latest?.reason === 'Pulling') return about(pod, `${latest.message}.`, { state: 'waiting' });
  const failure =
    context.warning(pod, /^FailedAttachVolume$/) ??
    context.warning(pod, /^Failed(Mount|MapVolume|CreatePodSandBox)$|^NetworkNotReady$/);
  if (latest?.type !== 'Warning' || !failure)
    return unfinishedHook(pod, context) ?? context.inProgress(pod, 'The kubelet is starting its containers.');
  if (ATTACHED_ELSEWHERE.test(failure)) {
    const summary = 'The Pod waits for its disk, and Orrery finds no Pod on another node that uses it.';
    return about(pod, summary, { evidence: [failure], state: 'waiting', isPast: true });
  }
  const past = { ...about(pod, `The Pod could not be set up on its node: ${failure}.`), ...latestTry(pod, context) };
  const files = changedFiles(pod.spec?.nodeName ?? '', failure, context);
  const outdated = context.ifOutdated(past, ...changedConfiguration(pod, failure, context), ...files);
  if (outdated) return outdated;
  const handler = /no runtime for "(.+?)" is configured/.exec(failure)?.[1];
  if (handler)
    return about(
      pod,
      `RuntimeClass ${pod.spec?.runtimeClassName} names the handler ${handler}, which containerd on node ${pod.spec?.nodeName} does not have. Declare it in /etc/containerd/config.toml and restart containerd, or select other nodes.`,
      { evidence: [failure] },
    );
  return about(pod, `The Pod cannot be set up on its node: ${failure}`);
}
