import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { containersOf } from '../../objects/pods.ts';
import type { Investigation } from '../investigation.ts';
import { activityOf } from './activity-of.ts';

/** A program that handles the signal may need a moment to exit. */
const PROMPT_EXIT_MS = 2_000;

/** Why a deleted Pod is still there. Only the simulator sees what became of the signal. */
export function whyStillRunning(pod: Stored<Pod>, context: Investigation): string {
  const kill = `The kubelet kills it when the grace period of ${pod.metadata.deletionGracePeriodSeconds} s ends.`;
  const isFirstProcess = !pod.spec?.shareProcessNamespace && !pod.spec?.hostPID;
  const reason = isFirstProcess ? ': its program runs as PID 1, and has no handler for that signal' : '';
  for (const container of containersOf(pod.spec)) {
    const { stopSignal: signal, isStandIn } = activityOf(pod, container, context).at(-1) ?? {};
    if (!signal) continue;
    const subject = `${isStandIn ? 'The stand-in in container' : 'Container'} ${container.name}`;
    if (!signal.hasHandler) return `${subject} ignores ${signal.name}${reason}. ${kill}`;
    if (context.now - signal.at >= PROMPT_EXIT_MS)
      return `${subject} has received ${signal.name}, and has not exited yet. ${kill}`;
  }
  return 'Its containers have a grace period to shut down.';
}
