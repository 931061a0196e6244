// Who changed what, for tasks that grade how a change was made. The timeline forgets old entries, but not its records.
import type { Write } from '../../cluster/past/write.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { Entry } from './image.ts';
import type { Timeline } from './timeline.ts';

const COUNT = '/sim/write-count';
const WRITES = '/sim/writes/';
/** A loop in the learner's shell must not fill the disk. */
const MAX_WRITES = 2_000;
const VERBS: Readonly<Record<string, Write['verb']>> = { POST: 'create', DELETE: 'delete' };

interface Count {
  readonly count: number;
}

/** Until this is called, nothing is logged. */
export function startWriteLog(timeline: Timeline): void {
  timeline.put(COUNT, { count: 0 } satisfies Count);
}

export function isWriteLogEntry({ steps: [step] }: Entry): boolean {
  return step !== undefined && (step[0] === COUNT || step[0].startsWith(WRITES));
}

/** Oldest first. */
export function loggedWrites(timeline: Timeline): Write[] {
  const length = timeline.get<Count>(COUNT)?.count ?? 0;
  return Array.from({ length }, (_, index) => timeline.get<Write>(WRITES + index) ?? []).flat();
}

/** A schema can have hundreds of kilobytes. */
function trimmed(object: KubeObject | undefined): KubeObject | undefined {
  if (!object) return undefined;
  const { apiVersion, kind, metadata } = object;
  const kept = kind === 'CustomResourceDefinition' ? { apiVersion, kind } : object;
  return { ...kept, metadata: { ...metadata, managedFields: undefined } };
}

/** @param target the changed object, as the trace names it */
export function logWrite(
  timeline: Timeline,
  request: TraceEvent,
  target: TraceEvent['object'],
  { object, oldObject }: Pick<Write, 'object' | 'oldObject'>,
): void {
  const count = timeline.get<Count>(COUNT)?.count;
  if (count === undefined || count >= MAX_WRITES) return;
  const [method = '', path = ''] = request.label.split(' ');
  const [resource, subresource = ''] = path.split('/');
  // A request also changes other objects, such as the budget that an eviction uses up.
  if (!target || target.resource !== resource) return;
  const write: Write = {
    verb: VERBS[method] ?? (oldObject ? 'update' : 'create'),
    subresource,
    kind: target.kind ?? '',
    namespace: target.namespace ?? '',
    name: target.name,
    program: request.client?.program ?? '',
    object: trimmed(object),
    oldObject: trimmed(oldObject),
  };
  timeline.put(WRITES + count, JSON.parse(JSON.stringify(write)) as Write);
  timeline.put(COUNT, { count: count + 1 } satisfies Count);
}
