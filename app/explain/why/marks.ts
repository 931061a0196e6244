// The causes that the map names at an object, and under the picture.
import type { FaultMark } from '../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { ContainerStatus, CoreV1Event, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { eventTime } from '../objects/object-index.ts';
import { refOf } from '../objects/object-source.ts';
import { isFinished, isReady } from '../objects/pods.ts';
import { componentDown } from './causes/components.ts';
import { wrongTargetPort } from './causes/ports.ts';
import { chainOf } from './finding.ts';
import type { Investigation } from './investigation.ts';
import { named } from './words.ts';

/** A container that has run this long has got over its restart. */
const RECOVERED_AFTER_MS = 60_000;
const WARNINGS_READ = 50;

/** It sends no request, so the map can poll it. */
export function faultMarks(context: Investigation): FaultMark[] {
  const { objects } = context;
  const pods = objects.list<Pod>('Pod').filter((pod) => !isFinished(pod) && !pod.metadata.deletionTimestamp);
  return [
    ...pods.flatMap((pod) =>
      (pod.status?.containerStatuses ?? []).flatMap((one) => probeMark(pod, one, context) ?? []),
    ),
    ...objects.list<Service>('Service').flatMap((service) => portMarks(service, context)),
    ...nextTry(context),
  ];
}

/** After a repair, the line under the map says what the cluster waits for. */
function nextTry(context: Investigation): FaultMark[] {
  const warnings = context.objects.list<CoreV1Event>('Event').filter(({ type }) => type === 'Warning');
  const ofObjects = warnings.slice(-WARNINGS_READ).map(({ involvedObject: one }) => context.follow(one as ObjectRef));
  const ofComponents = [...context.stoppedComponents].map((id) => componentDown(id, context));
  const past = [...ofComponents, ...ofObjects].flatMap(chainOf).find(({ isPast }) => isPast);
  const object = past?.object ?? { kind: 'Component', name: past?.component ?? '' };
  return past ? [{ object, wordings: [], summary: past.summary, isPast: true }] : [];
}

/** Only if every ready Pod refuses the port. Otherwise the selector or one Pod may be to blame. */
function portMarks(service: Stored<Service>, context: Investigation): FaultMark[] {
  const { ports = [], clusterIP, type } = service.spec ?? {};
  if (clusterIP === 'None' || type === 'ExternalName') return [];
  const [first, ...others] = context.podsBehind(service).filter(isReady);
  return ports.flatMap((port) => {
    const finding = first && wrongTargetPort(service, port, first, context);
    if (!finding?.mark || !others.every((pod) => wrongTargetPort(service, port, pod, context)?.mark)) return [];
    return { object: refOf(service), wordings: finding.mark, summary: finding.summary };
  });
}

/** From the kubelet's events about the container's present run, or the one that has just ended. */
function probeMark(pod: Stored<Pod>, status: ContainerStatus, context: Investigation): FaultMark | undefined {
  const { name, ready, started, state, lastState } = status;
  const reported = (pattern: RegExp, since: string | undefined): string | undefined => {
    if (!since) return undefined;
    return context
      .events(pod)
      .filter((event) => event.involvedObject.fieldPath?.endsWith(`{${name}}`) && eventTime(event) >= Date.parse(since))
      .map(({ message = '' }) => pattern.exec(message)?.[1]?.toLowerCase())
      .find(Boolean);
  };
  const object = refOf(pod);
  const runningSince = state?.running?.startedAt;
  const ended = state?.terminated ?? lastState?.terminated;
  const isRecent = context.ageMs(runningSince) < RECOVERED_AFTER_MS;
  const fatal = isRecent && reported(/failed (liveness|startup) probe/, ended?.startedAt);
  if (fatal) {
    const verb = runningSince ? 'restarted' : 'killed';
    const summary = `The ${fatal} probe of ${named(pod)} failed, so the kubelet ${verb} its container.`;
    return { object, wordings: [`${verb} by ${fatal} probe`, `${fatal} failed`, 'probe failed'], summary };
  }
  const failing = !ready && reported(started ? /^(Readiness) probe failed/ : /^(Startup) probe failed/, runningSince);
  if (!failing) return undefined;
  const summary = `The ${failing} probe of ${named(pod)} fails, so the Pod is not ready.`;
  return { object, wordings: [`not ready: ${failing} fails`, `${failing} fails`, 'not ready'], summary };
}
