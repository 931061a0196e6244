// While a postStart hook runs, its container has no log, and its Pod has no warning.
import type { Container, CoreV1Event, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { USUAL_WAIT_MS } from '../../../shared/inside-node/compare/verdict.ts';
import { eventTime } from '../../objects/object-index.ts';
import { containersOf, containerStatusesOf } from '../../objects/pods.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { activityOf } from './activity-of.ts';

const RULE = 'The kubelet reports a container as running only after its hook has ended.';
const CURE = "Move work that never ends into the container's command or a sidecar.";

/** For a Pending Pod. The kubelet starts containers in order, and waits for each hook. */
export function unfinishedHook(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  const events = context.events(pod);
  const startOf = ({ name }: Container): Stored<CoreV1Event> | undefined =>
    events.find(
      ({ reason, involvedObject }) => reason === 'Started' && involvedObject.fieldPath?.endsWith(`{${name}}`),
    );
  const awaitsHook = ({ name, lifecycle }: Container): boolean =>
    lifecycle?.postStart !== undefined &&
    containerStatusesOf(pod).some((one) => one.name === name && one.state?.waiting);
  const containers = containersOf(pod.spec);
  const started = containers.findLast((one) => startOf(one) ?? activityOf(pod, one, context).length > 0);
  if (started && awaitsHook(started)) {
    const start = startOf(started);
    const isRecent = start && context.now - eventTime(start) < USUAL_WAIT_MS;
    const summary = `Container ${started.name} has started, but its postStart hook has not ended. ${RULE}`;
    const command = started.lifecycle?.postStart?.exec?.command;
    const evidence = [command && `The hook runs: ${command.join(' ')}`];
    return about(pod, isRecent ? summary : `${summary} ${CURE}`, { evidence, state: isRecent ? 'waiting' : undefined });
  }
  // Events expire after an hour, and then nothing shows that the container has started.
  const suspect = containers.find(awaitsHook);
  if (!suspect || started || events.length > 0 || context.ageMs(pod.metadata.creationTimestamp) < USUAL_WAIT_MS)
    return undefined;
  const summary = `Container ${suspect.name} has a postStart hook, and Orrery cannot see whether that still runs. ${RULE}`;
  return about(pod, summary, { state: 'unknown' });
}
