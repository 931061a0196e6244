import { kubectlLogs } from '../../../shared/kubectl.ts';
import type {
  Container,
  ContainerStateTerminated,
  ContainerStatus,
  Pod,
  Stored,
} from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { activityOf } from './activity-of.ts';
import { changesFor } from './changes.ts';
import { commandHint, startError } from './commands.ts';
import { nextConnection } from './container-activity.ts';
import { fileAsOneKey, serviceLink } from './environment.ts';
import { withWaitingHook } from './helm.ts';
import { causeInLog, restingOn } from './log-causes.ts';
import {
  excerptOf,
  finalErrors,
  isRepeated,
  isWarning,
  lastErrors,
  lastWordsOf,
  NETWORK_ERROR,
  OWN_REASON,
  withoutWarnings,
} from './log-lines.ts';
import { allowanceSeconds, failingProbe, hasOutlastedProbe, killedBy, mayBeStarting } from './probes.ts';
import { killedBySeccomp, unusableProfile } from './profiles.ts';
import { toldTo } from './simulator-limits.ts';
import { CONTROL_PLANE_PODS } from '../../../contracts/inspection/node-facts.ts';

/** SIGKILL and SIGTERM. */
const STOPPED_CODES = [137, 143];
/** A shell could not run its last command. */
const NOT_RUN_CODES = [126, 127];

/** Why a container ended the last time. */
export function crashCause(
  pod: Stored<Pod>,
  container: Container,
  status: ContainerStatus,
  context: Investigation,
): Finding | undefined {
  const end = status.state?.terminated ?? status.lastState?.terminated;
  if (!end) return undefined;
  const { name } = container;
  const lastState = `Terminated: ${end.reason}, exit code ${end.exitCode}`;
  const limit = container.resources?.limits?.['memory'];
  if (limit && end.message?.includes('container init was OOM-killed')) {
    const unit = String(limit).endsWith('m') ? ' The suffix m means thousandths of a byte: write Mi.' : '';
    const summary = `The memory limit of container ${name} is ${limit}, which is too small to start it.${unit}`;
    return about(pod, summary, { evidence: [end.message] });
  }
  if (end.reason === 'StartError' || end.reason === 'ContainerCannotRun')
    return unusableProfile(pod, container, end.message) ?? startError(pod, container, end.message ?? '', context);
  const previous = status.state?.running !== undefined;
  const read = context.logIfRead({ pod: refOf(pod), container: name, previous });
  const lines = read?.length ? read : (end.message?.split('\n').filter(Boolean) ?? []);
  const errors = errorsBehind(end, lines);
  const lastWords = lastWordsOf(lines, errors, hasGivenUp(end));
  const quoting = (finding: Finding): Finding =>
    lastWords ? { ...finding, summary: `${finding.summary} ${lastWords}`, quotesLog: true } : finding;
  if (end.reason === 'OOMKilled') {
    const cause = limit ? `it used more than its memory limit of ${limit}` : 'its node ran out of memory';
    return quoting(about(pod, `Container ${name} was OOMKilled: ${cause}.`, { evidence: [lastState] }));
  }
  const killer = killedBySeccomp(pod, container, end.exitCode) ?? killingProbe(pod, container, end, context);
  if (killer?.because) return quoting(killer);
  const details = {
    evidence: [lastState, ...excerptOf(lines, errors).filter((line) => !lastWords?.includes(line.trim()))],
    // Anyone may have stopped a container that got a signal, or that ran for a while.
    isOnlyObserved: end.exitCode > 128 || context.ageMs(end.startedAt) - context.ageMs(end.finishedAt) > 3_000,
    // While the container is terminated, --previous names the run before it, whose log is already deleted.
    commands: [kubectlLogs(refOf(pod), name, status.restartCount > 0 && !status.state?.terminated)],
  };
  const hasFailed = end.exitCode !== 0;
  const because =
    toldTo('exit', pod, lines) ??
    restingOn(errors, (line) => serviceLink(pod, container, line, context)) ??
    causeInLog(pod, container, errors, context) ??
    (hasFailed ? restingOn(errors, (line) => fileAsOneKey(pod, container, line, context)) : undefined) ??
    (hasFailed && mayLackConnection(errors, lines) ? nextConnection(pod, container, context) : undefined);
  const isRetried = pod.spec?.restartPolicy !== 'Never' && pod.status?.phase !== 'Failed';
  const at = Date.parse(end.startedAt ?? '');
  const exited = quoting(about(pod, `Container ${name} exited with code ${end.exitCode}.`, details));
  const changes =
    isRetried && !because && (killer ?? hasFailed) ? changesFor(pod, container, status, lines, context) : [];
  const past = context.ifOutdated({ ...exited, at, retryAt: previous ? context.now : undefined }, ...changes);
  if (past) return past;
  if (killer) return quoting(killer);
  // A component has no end of its own: it exits with 0 when it is told to, as by `crictl stop`.
  if (!hasFailed && isComponent(pod, container)) {
    const summary = `Container ${name} was stopped, and the kubelet starts it again after its back-off.`;
    return previous ? undefined : about(pod, summary, { evidence: [lastState], state: 'waiting' });
  }
  const hint = commandHint(container);
  const finishes = `The command of container ${name} finishes (exit code 0), and restartPolicy: Always starts it again.`;
  if (!hasFailed) return quoting(about(pod, hint ? `${finishes} ${hint}` : finishes, { ...details, because }));
  const exit = `Container ${name} exits with code ${end.exitCode}`;
  if (because) return quoting(about(pod, `${exit}.`, { ...details, because }));
  const isStandIn = activityOf(pod, container, context).some((run) => run.isStandIn);
  const caveat = isStandIn
    ? " It is a stand-in without the real image's files and programs, which may be the cause."
    : '';
  const splitScript = container.command && hint ? ` ${hint}` : '';
  if (lastWords) {
    const logged = about(pod, `${exit}.${splitScript}${caveat}`, { ...details, isLimit: isStandIn });
    return withWaitingHook(quoting(logged), pod, context);
  }
  const command = [...(container.command ?? []), ...(container.args ?? [])].join(' ');
  const silent = about(
    pod,
    `${exit}${read ? ', and no log says why' : '. Its log may say why'}.${splitScript}${caveat}`,
    {
      ...details,
      // A command in the manifest is there to be read. The image's own is not.
      state: command ? undefined : 'unknown',
      evidence: [lastState, command && `Command: ${command}`],
    },
  );
  return withWaitingHook(silent, pod, context);
}

/** It neither finished nor was stopped. */
const hasGivenUp = ({ exitCode }: ContainerStateTerminated): boolean =>
  exitCode !== 0 && !STOPPED_CODES.includes(exitCode);

/** The lines on which a cause of this exit may rest. */
function errorsBehind(end: ContainerStateTerminated, lines: readonly string[]): string[] {
  if (!hasGivenUp(end)) return withoutWarnings(finalErrors(lines));
  return lastErrors(lines).slice(NOT_RUN_CODES.includes(end.exitCode) ? -1 : 0);
}

/** False if the program names another reason, went on after its only failed connection, or only warned of one. */
function mayLackConnection(errors: readonly string[], lines: readonly string[]): boolean {
  if (errors.some((line) => NETWORK_ERROR.test(line))) return true;
  const isSurvived = (line: string): boolean =>
    NETWORK_ERROR.test(line) && (isWarning(line) || !isRepeated(line, lines));
  return !errors.some((line) => OWN_REASON.test(line)) && !lines.some(isSurvived);
}

function killingProbe(
  pod: Stored<Pod>,
  container: Container,
  end: ContainerStateTerminated,
  context: Investigation,
): Finding | undefined {
  // Events are rate-limited, so their times do not say which run they belong to. Exit code 1 is the program's own.
  if (end.exitCode === 1) return undefined;
  const type = (['liveness', 'startup'] as const).find((one) => killedBy(one, pod, container, context));
  const failure = type && failingProbe(pod, container, type, context);
  if (!failure || !mayBeStarting(failure, pod, container, context)) return failure;
  if (hasOutlastedProbe(pod, container[`${type}Probe`], end)) return failure;
  const seconds = allowanceSeconds(container[`${type}Probe`] ?? {});
  const cure = type === 'startup' ? 'raise its failureThreshold' : 'add a startupProbe, or raise initialDelaySeconds';
  return {
    ...failure,
    summary: `${failure.summary} If the program needs about ${seconds} s or more to start, ${cure}.`,
  };
}

function isComponent({ metadata }: Stored<Pod>, { command = [] }: Container): boolean {
  const program = command[0]?.split('/').at(-1) ?? '';
  const onlyAsks = command.some((word) => /^(-h|--help|--version)$/.test(word));
  return metadata.namespace === 'kube-system' && [...CONTROL_PLANE_PODS, 'kube-proxy'].includes(program) && !onlyAsks;
}
