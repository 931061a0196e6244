// A Warning event that keeps coming is a failure, whatever the object's status says.
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { CoreV1Event, KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { groupBy } from '../../../shared/diagram/group-by.ts';
import { conditionsOf } from '../../objects/conditions.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { eventTime } from '../../objects/object-index.ts';
import { containersOf } from '../../objects/pods.ts';
import { about, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { noteOf } from '../note.ts';
import { named } from '../words.ts';
import { failingProbe, PROBE_TYPES } from './probes.ts';
import { stillRecurs } from './recurrence.ts';

/** After a burst of 25 events about an object, client-go sends only one in five minutes. The object's other events count too. */
const THROTTLED = { afterCount: 25, gapMs: 300_000 };

const countOf = (events: readonly CoreV1Event[]): number =>
  events.reduce((sum, { series, count }) => sum + (series?.count ?? count ?? 1), 0);

export function recurringWarnings(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const events = context.events(object);
  // The simulator's notices are no failures.
  const warnings = events.filter(({ type, reason }) => type === 'Warning' && reason !== 'NotSimulated');
  if (warnings.length === 0) return [];
  const isThrottled = countOf(events) >= THROTTLED.afterCount;
  const changedAt = lastChangeOf(object);
  // A message with an id in it makes a new event each time.
  const topics = groupBy(
    warnings.filter((event) => eventTime(event) > changedAt),
    ({ reason, involvedObject }) => `${reason} ${involvedObject.fieldPath}`,
  );
  const recurring = [...topics.values()].filter((similar) => isDue(similar, isThrottled, context));
  return recurring.map(([newest]) => noteOf('warning', findingOf(object, newest!, context)));
}

/** A condition that has changed since, such as Ready, is the success that ends a failure. */
function lastChangeOf(object: Stored<KubeObject>): number {
  const transitions = conditionsOf(object).flatMap(({ lastTransitionTime }) => lastTransitionTime ?? []);
  return Math.max(lastWriteOf(object), ...transitions.map(Date.parse));
}

/** @param events newest first */
function isDue(events: readonly Stored<CoreV1Event>[], isThrottled: boolean, { now }: Investigation): boolean {
  const starts = events.map((one) => Date.parse(one.firstTimestamp ?? one.eventTime ?? one.metadata.creationTimestamp));
  const series = { count: countOf(events), first: Math.min(...starts), last: eventTime(events[0]!) };
  return stillRecurs(series, now - (isThrottled ? THROTTLED.gapMs : 0));
}

function findingOf(object: Stored<KubeObject>, event: Stored<CoreV1Event>, context: Investigation): Finding {
  const { reason, message = '' } = event;
  const probe = object.kind === 'Pod' ? probeBehind(object, event, context) : undefined;
  const repeats = `${named(object)} keeps getting the warning ${reason}`;
  if (!probe) return about(object, `${repeats}: ${message}`, { caption: reason });
  return about(object, `${repeats}.`, {
    caption: 'a probe fails',
    because: rootOf(probe).state ? { ...probe, because: undefined } : probe,
  });
}

function probeBehind(pod: Stored<Pod>, event: CoreV1Event, context: Investigation): Finding | undefined {
  const container = containersOf(pod.spec).find(({ name }) => event.involvedObject.fieldPath?.endsWith(`{${name}}`));
  const type = PROBE_TYPES.find((one) => event.message?.toLowerCase().includes(`${one} probe`));
  return container && type && failingProbe(pod, container, type, context);
}
