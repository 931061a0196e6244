import type { ObjectVersion } from '../../../cluster/diagnostics.ts';
import type { FieldChange } from '../../../contracts/explain/object-details.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, Stored, V2HorizontalPodAutoscaler } from '../../../contracts/k8s/index.ts';
import { kubectl } from '../../../shared/kubectl.ts';
import { formatAge } from '../../inspect/age.ts';
import { fieldChanges } from '../../inspect/field-changes.ts';
import { isSecret } from '../../inspect/manifest.ts';
import { groupBy } from '../../../shared/diagram/group-by.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import { applierOf, type FluxObject } from '../flux/objects.ts';
import type { Investigation } from '../investigation.ts';
import { named, plainText } from '../words.ts';
import { lastWriteOf } from '../../objects/last-write.ts';

const SAME_WRITE_MS = 2_000;
const MAX_VERSIONS = 150;
const LONGEST_ROUND_MS = 2 * 3_600_000;
/** A round that is later than this is not coming. */
const SLACK = { factor: 1.25, ms: 15_000 };
/** Their own controllers write these all the time. */
const BUSY_KINDS = ['Pod', 'Node', 'ReplicaSet', 'EndpointSlice', 'Event', 'Lease'];

interface Write extends FieldChange {
  readonly at: number;
  readonly manager: string;
  /** All Kustomizations share one field manager. */
  readonly kustomization: ObjectRef | undefined;
}

const writerOf = ({ manager, kustomization }: Write): string =>
  [manager, kustomization?.namespace, kustomization?.name].join();
const isByHand = ({ manager }: Write): boolean => /^(kubectl|helm$|orrery$)/.test(manager);

/** Two writers that take turns at `field`, or at any one field of an object, according to its stored versions. */
export function rivalWriters(object: Stored<KubeObject>, context: Investigation, field?: string): Finding | undefined {
  const writes = recentWrites(object, context).filter(({ path }) => field === undefined || path === field);
  const byField = [...groupBy(writes, ({ path }) => path)];
  // A label says less than the field that changes with it.
  byField.sort(([one], [other]) => Number(one.startsWith('metadata')) - Number(other.startsWith('metadata')));
  return firstFinding(byField, ([, ofField]) => {
    const turns = turnsOf(ofField);
    return isOngoing(turns, context.now) ? describe(object, turns, context) : undefined;
  });
}

/** The reservation about an object whose latest change was Flux taking back somebody's edit. */
export function undoneEditNote(object: Stored<KubeObject>, context: Investigation): string | undefined {
  const writes = applierOf(object) ? recentWrites(object, context) : [];
  const [last, edit] = turnsOf(writes.filter(({ path }) => path === writes.at(-1)?.path));
  if (!last?.kustomization || !edit || !isByHand(edit) || last.after !== edit.before) return undefined;
  return `Flux undid a change to ${plainText(last.path)} that was made by hand, ${formatAge(context.now - last.at)} ago. To keep it, make it in Git.`;
}

function recentWrites(object: Stored<KubeObject>, context: Investigation): Write[] {
  if (BUSY_KINDS.includes(object.kind) || context.isPolled) return [];
  // Reading the versions goes through the whole timeline.
  const writtenAt = lastWriteOf(object);
  const isUntouched = writtenAt === Date.parse(object.metadata.creationTimestamp);
  if (isUntouched || context.now - writtenAt > LONGEST_ROUND_MS) return [];
  return writesIn(context.versions(object).slice(-MAX_VERSIONS));
}

function writesIn(versions: readonly ObjectVersion[]): Write[] {
  return versions.slice(1).flatMap(({ at, object }, index) => {
    const changes = fieldChanges(versions[index]!.object, object).filter(({ path }) => !/^status\b/.test(path));
    // Nobody owns a field that was removed, so its writer is whoever wrote at that time.
    const latest = object.metadata.managedFields?.find(
      ({ time = '', subresource }) => !subresource && Math.abs(at - Date.parse(time)) < SAME_WRITE_MS,
    );
    return changes.flatMap(({ manager = latest?.manager, ...change }) => {
      const kustomization = manager === 'kustomize-controller' ? applierOf(object) : undefined;
      return manager ? { ...change, at, manager, kustomization } : [];
    });
  });
}

/** Newest first. Several writes in a row by one writer, as when an autoscaler goes up in steps, are one turn. */
function turnsOf(writes: readonly Write[]): Write[] {
  const turns: Write[] = [];
  for (const write of writes) {
    if (turns[0] && writerOf(turns[0]) === writerOf(write)) turns[0] = { ...turns[0], after: write.after };
    else turns.unshift(write);
  }
  return turns;
}

function isOngoing([last, second, third, fourth]: readonly Write[], now: number): boolean {
  if (!last || !second || !third || writerOf(last) !== writerOf(third)) return false;
  // A person who tries something twice, or with two commands, is not yet at odds with anyone.
  const people = [last, second].filter(isByHand).length;
  if (people === 2 || (people === 1 && (!fourth || writerOf(fourth) !== writerOf(second)))) return false;
  const isUndone = last.after === second.before || second.after === third.before;
  return isUndone && now - last.at < (last.at - third.at) * SLACK.factor + SLACK.ms;
}

function describe(object: Stored<KubeObject>, turns: readonly Write[], context: Investigation): Finding | undefined {
  const rivals = turns.slice(0, 2).reverse();
  const names = rivals.flatMap((write) => activeWriter(write, object, context) ?? []);
  if (names.length < 2) return undefined;
  const evidence = rivals.map(({ at, after }, index) => {
    const act = after === undefined ? 'removed it' : isSecret(object) ? 'changed it' : `set it to ${after}`;
    return `${formatAge(context.now - at)} ago, ${names[index]} ${act}`;
  });
  const summary = `${names.toSorted().join(' and ')} keep undoing each other's changes to ${turns[0]?.path}. ${remedyFor(rivals)}`;
  return about(object, summary, {
    evidence,
    commands: [kubectl('get', refOf(object), '-o yaml --show-managed-fields')],
  });
}

function remedyFor(rivals: readonly Write[]): string {
  const fromGit = rivals.filter(({ kustomization }) => kustomization).length;
  if (fromGit === 2) return 'Let only one of them apply this object.';
  if (fromGit === 0) return 'Leave that field to one of them.';
  return rivals.some(isByHand) ? 'Make the change in Git instead.' : 'Remove that field from the manifest in Git.';
}

/** Its name, unless it is known to have given up. */
function activeWriter(write: Write, object: Stored<KubeObject>, { objects }: Investigation): string | undefined {
  if (write.kustomization) {
    const applier: FluxObject | undefined = objects.get(write.kustomization);
    const hasNewManifests = Date.parse(applier?.status?.history?.[0]?.firstReconciled ?? '') > write.at;
    return applier && !applier.spec?.suspend && !hasNewManifests ? `Flux's ${named(applier)}` : undefined;
  }
  if (write.manager !== 'kube-controller-manager' || write.path !== 'spec.replicas') return write.manager;
  const autoscaler = objects
    .list<V2HorizontalPodAutoscaler>('HorizontalPodAutoscaler', object.metadata.namespace)
    .find(({ spec }) => spec?.scaleTargetRef.kind === object.kind && spec.scaleTargetRef.name === object.metadata.name);
  return autoscaler && named(autoscaler);
}
