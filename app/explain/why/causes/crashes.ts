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
import { causeInLog, ERROR_LINE, isNotice } from './log-causes.ts';
import { allowanceSeconds, failingProbe, mayBeStarting } from './probes.ts';
import { killedBySeccomp, unusableProfile } from './profiles.ts';
import { toldTo } from './simulator-limits.ts';
import { CONTROL_PLANE_PODS } from '../../../contracts/inspection/node-facts.ts';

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
  if (end.reason === 'OOMKilled') {
    const cause = limit ? `it used more than its memory limit of ${limit}` : 'its node ran out of memory';
    return about(pod, `Container ${name} was OOMKilled: ${cause}.`, { evidence: [lastState] });
  }
  if (end.reason === 'StartError' || end.reason === 'ContainerCannotRun')
    return unusableProfile(pod, container, end.message) ?? startError(pod, container, end.message ?? '', context);
  const killer = killedBySeccomp(pod, container, end.exitCode) ?? killingProbe(pod, container, end, context);
  if (killer?.because) return killer;
  const previous = status.state?.running !== undefined;
  const read = context.logIfRead({ pod: refOf(pod), container: name, previous });
  const lines = read ?? [];
  const details = {
    evidence: [lastState, ...lines.slice(-3)],
    // Anyone may have stopped a container that got a signal, or that ran for a while.
    isOnlyObserved: end.exitCode > 128 || context.ageMs(end.startedAt) - context.ageMs(end.finishedAt) > 3_000,
    // While the container is terminated, --previous names the run before it, whose log is already deleted.
    commands: [kubectlLogs(refOf(pod), name, status.restartCount > 0 && !status.state?.terminated)],
  };
  const because =
    toldTo('exit', pod, lines) ??
    serviceLink(pod, container, lines, context) ??
    causeInLog(pod, container, lines, context) ??
    (end.exitCode === 0
      ? undefined
      : fileAsOneKey(
          pod,
          container,
          lines.filter((line) => ERROR_LINE.test(line) || /must|specify/i.test(line)),
          context,
        )) ??
    (end.exitCode === 0 ? undefined : nextConnection(pod, container, context));
  const own = lines.filter((line) => !isNotice(line));
  const isRetried = pod.spec?.restartPolicy !== 'Never' && pod.status?.phase !== 'Failed';
  const timing = { at: Date.parse(end.startedAt ?? ''), retryAt: previous ? context.now : undefined };
  const exited = { ...about(pod, `Container ${name} exited with code ${end.exitCode}.`, details), ...timing };
  const changes = isRetried && !because && (killer ?? end.exitCode) ? changesFor(pod, status, own, context) : [];
  const known = context.ifOutdated(exited, ...changes) ?? killer;
  if (known) return known;
  // A component has no end of its own: it exits with 0 when it is told to, as by `crictl stop`.
  if (end.exitCode === 0 && isComponent(pod, container)) {
    const summary = `Container ${name} was stopped, and the kubelet starts it again after its back-off.`;
    return previous ? undefined : about(pod, summary, { evidence: [lastState], state: 'waiting' });
  }
  const hint = commandHint(container);
  if (end.exitCode === 0)
    return about(
      pod,
      `The command of container ${name} finishes (exit code 0), and restartPolicy: Always starts it again.${hint ? ` ${hint}` : ''}`,
      { ...details, because },
    );
  const error = own.findLast((line) => ERROR_LINE.test(line)) ?? own.at(-1) ?? end.message;
  const exit = `Container ${name} exits with code ${end.exitCode}`;
  if (because) return about(pod, `${exit}.`, { ...details, because });
  const isStandIn = activityOf(pod, container, context).some((run) => run.isStandIn);
  const caveat = isStandIn
    ? " It is a stand-in without the real image's files and programs, which may be the cause."
    : '';
  const splitScript = container.command && hint ? ` ${hint}` : '';
  if (error) {
    const logged = about(pod, `${exit}.${splitScript}${caveat} Its log says: ${error}`, {
      ...details,
      isLimit: isStandIn,
      evidence: [lastState, ...linesFrom(error, lines).filter((line) => line !== error)],
    });
    return withWaitingHook(logged, pod, context);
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

/** The end of a long message may have lost its subject, so the excerpt begins no later than the error. */
const linesFrom = (error: string, lines: readonly string[]): string[] =>
  lines.slice(Math.min(lines.lastIndexOf(error) - lines.length, -3)).slice(0, 3);

function killingProbe(
  pod: Stored<Pod>,
  container: Container,
  { exitCode, startedAt, finishedAt }: ContainerStateTerminated,
  context: Investigation,
): Finding | undefined {
  // Events are rate-limited, so their times do not say which run they belong to. Exit code 1 is the program's own.
  if (exitCode === 1) return undefined;
  const wasKilledBy = (type: string): boolean =>
    context
      .events(pod)
      .some(({ message }) => message?.toLowerCase().includes(`container ${container.name} failed ${type} probe`));
  const type = (['liveness', 'startup'] as const).find(wasKilledBy);
  const failure = type && failingProbe(pod, container, type, context);
  if (!failure || !mayBeStarting(failure, pod, container, context)) return failure;
  const seconds = allowanceSeconds(container[`${type}Probe`] ?? {});
  // A longer run has passed the probe at first.
  const longestMs = (seconds + (pod.spec?.terminationGracePeriodSeconds ?? 30) + 5) * 1_000;
  if (context.ageMs(startedAt) - context.ageMs(finishedAt) > longestMs) return failure;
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
