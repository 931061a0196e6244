import { kubectlLogs } from '../../../shared/kubectl.ts';
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { refOf } from '../../objects/object-source.ts';
import { isActive, isReady } from '../../objects/pods.ts';
import { missingConfiguration } from '../causes/configuration.ts';
import { policyBlocksDns } from '../causes/dns.ts';
import { causeInLog } from '../causes/log-causes.ts';
import { levelOf } from '../causes/log-levels.ts';
import { lastingErrors, withoutWarnings } from '../causes/log-lines.ts';
import { allowanceSeconds, failingProbe, hasErrored, killedBy, mayBeStarting } from '../causes/probes.ts';
import { runningSeconds } from '../causes/start-up.ts';
import {
  about,
  asNote,
  captioned,
  failureFirst,
  firstFinding,
  resultOf,
  type Analyzer,
  type Finding,
} from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { standingLines } from '../lifetime/log-lines.ts';
import { named } from '../words.ts';

/** A program that keeps running has coped with these. */
const COPED_WITH = /read-only file system|not simulated|no such file|in use/i;

/** A Pod that Kubernetes reports as ready, and that cannot do its work. */
export const runningPodAnalyzer: Analyzer<Pod> = {
  kinds: ['Pod'],
  analyze(pod, context) {
    if (!isActive(pod) || !isReady(pod)) return undefined;
    return failureFirst(
      firstFinding(pod.spec?.containers, (container) => loggedError(pod, container, context)),
      firstFinding(pod.spec?.containers, (container) => aboutToRestart(pod, container, context)),
    );
  },
  notes(pod, context) {
    if (!isActive(pod) || !isReady(pod)) return [];
    return [
      captioned(
        'could not restart',
        resultOf(missingConfiguration(pod, context), pod, `${named(pod)} is running, but could not be started again.`),
      ),
      captioned(
        'DNS is blocked',
        resultOf(policyBlocksDns(pod, context), pod, `${named(pod)} is running, but cannot resolve DNS names.`),
      ),
    ];
  },
};

/** A liveness probe whose last run failed, while the container still runs. */
function aboutToRestart(pod: Stored<Pod>, container: Container, context: Investigation): Finding | undefined {
  const { livenessProbe: probe, name } = container;
  const startedAt = pod.status?.containerStatuses?.find((status) => status.name === name)?.state?.running?.startedAt;
  if (!probe || !startedAt) return undefined;
  const { periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3 } = probe;
  const kill = killedBy('liveness', pod, container, context);
  // The kubelet no longer probes a container that it waits for.
  if (kill && eventTime(kill) > Date.parse(startedAt)) {
    const summary = `${named(pod)} is running, but the kubelet is stopping container ${name} to restart it.`;
    return resultOf(failingProbe(pod, container, 'liveness', context), pod, summary);
  }
  // Times of events are rounded to seconds.
  const since = Math.max(Date.parse(startedAt), context.now - (periodSeconds + timeoutSeconds + 2) * 1_000);
  const failure = failingProbe(pod, container, 'liveness', context, new Date(since).toISOString());
  // The kubelet does not count a probe that it could not run, so that is only a recurring warning.
  if (failure && hasErrored(failure)) return undefined;
  const left = allowanceSeconds(probe) - runningSeconds(pod, container, context);
  if (failure && left > 0 && mayBeStarting(failure, pod, container, context))
    return {
      ...failure,
      summary: `${failure.summary} It may still be starting: the kubelet waits about ${left} s more.`,
      state: 'waiting',
    };
  return resultOf(
    failure,
    pod,
    `${named(pod)} is running, but container ${name} will be restarted after ${failureThreshold} failed probes in a row.`,
  );
}

function loggedError(pod: Stored<Pod>, container: Container, context: Investigation): Finding | undefined {
  const lines = standingLines(pod, container.name, context);
  const lasting = lastingErrors(lines);
  const isCopedWith = (line: string): boolean =>
    COPED_WITH.test(line) ||
    // nginx keeps running without its workers.
    (/not permitted/i.test(line) && levelOf(line) !== 'fatal') ||
    (/permission denied/i.test(line) && !lasting.includes(line));
  const errors = lines.filter((line) => !isCopedWith(line));
  const serious = new Set(withoutWarnings(lines));
  const logged = (what: 'errors' | 'warnings', own: readonly string[]): Finding | undefined => {
    const because = causeInLog(pod, container, own, context);
    if (!because) return undefined;
    return about(pod, `${named(pod)} is running, but container ${container.name} logs ${what}.`, {
      commands: [kubectlLogs(refOf(pod), container.name, false)],
      because,
      caption: `logs ${what}`,
    });
  };
  return (
    logged(
      'errors',
      errors.filter((line) => serious.has(line)),
    ) ?? asNote(logged('warnings', errors))
  );
}
