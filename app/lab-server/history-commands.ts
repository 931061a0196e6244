import { OrreryError } from '../base/errors/index.ts';
import type {
  Cluster,
  Destination,
  NamedMoment,
  SearchView,
  SnapshotsCapability,
  SnapshotView,
} from '../cluster/cluster.ts';
import { gitStaysNote } from '../cluster/past/git-stays.ts';
import type { LabCommand } from './command.ts';

const HISTORY_LINES = 30;

export const historyCommand: LabCommand = {
  section: 'time',
  usage: ['lab history                        List your changes with their revisions'],
  needs: 'snapshots',
  assistance: 'insight',
  run(_, { cluster }) {
    const snapshots = past(cluster);
    const { search } = snapshots;
    const { at, revision } = (search ?? snapshots).span.first;
    const lines = snapshots
      .marks()
      .slice(-HISTORY_LINES)
      .map((mark) => `${timeOf(mark.at)}  ${mark.name.padStart(8)}  ${mark.what}`);
    return [
      `${'TIME'.padEnd(19)}  REVISION  WHAT`,
      ...lines,
      `You can go back as far as revision ${revision} (${timeOf(at)}).`,
      ...(search ? searchNote(search) : []),
    ].join('\n');
  },
};

export const backCommand: LabCommand = {
  section: 'time',
  usage: [
    'lab back TO                        Rewind to a revision, 5m (ago) or a snapshot',
    'lab back undo                      Return to where you began going back',
  ],
  needs: 'snapshots',
  assistance: 'power',
  async run([to], { cluster }) {
    const snapshots = past(cluster);
    if (to === undefined) throw new Error('usage: lab back REVISION, 5m, SNAPSHOT or undo');
    const named = namedMoment(to, snapshots);
    const reuse = named ? [reuseNote(to, named, snapshots), rewoundNote(named, snapshots)] : [];
    const target = named ? { entry: named.entry } : destination(to, snapshots);
    const before = snapshots.undo;
    const { at, revision } = await snapshots.goTo(target, new AbortController().signal);
    const { undo } = snapshots;
    const wayBack =
      undo && undo.id === before?.id ? `To return to where you began, at revision ${undo.revision}` : 'To return';
    const arrival = `The cluster is at revision ${revision} again, ${timeOf(at)}. ${wayBack}, run: lab back undo`;
    const note = to !== 'undo' && gitStaysNote(cluster);
    return [arrival, ...reuse, note].filter(Boolean).join('\n');
  },
};

export const snapshotCommand: LabCommand = {
  section: 'time',
  usage: [
    'lab snapshot [save NAME|remove NAME|export FILE [NAME]|open FILE]',
    '                                   List, save, remove, export or open snapshots',
  ],
  needs: 'snapshots',
  assistance: 'power',
  async run([verb = 'list', name, of], { cluster }) {
    const snapshots = past(cluster);
    if (verb === 'list')
      return [
        `${'NAME'.padEnd(40)}  REVISION  TIME`,
        ...snapshots
          .list()
          .map((one) => `${one.name.padEnd(40)}  ${String(one.revision).padStart(8)}  ${timeOf(one.at)}`),
      ].join('\n');
    if (name === undefined)
      throw new Error('usage: lab snapshot save NAME, remove NAME, export FILE [NAME] or open FILE');
    if (verb === 'save') return `${(await snapshots.save(name)).name} saved`;
    if (verb === 'remove') return snapshots.remove(name).then(() => `${name} removed`);
    if (verb === 'export')
      return snapshots.exportTo(name, of).then(() => `${name} written. It contains the cluster's Secrets.`);
    if (verb !== 'open') throw new Error(`lab snapshot has no subcommand ${verb}`);
    const opened = await snapshots.importFrom(name);
    await snapshots.goTo({ snapshot: opened.id }, new AbortController().signal);
    return `${opened.name} opened. To return, run: lab back undo`;
  },
};

function past(cluster: Cluster): SnapshotsCapability {
  const snapshots = cluster.capability('snapshots');
  if (!snapshots) throw new Error('only the simulated cluster can be rewound');
  return snapshots;
}

const timeOf = (at: number): string => new Date(at).toISOString().slice(0, 19).replace('T', ' ');
const UNITS: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000 };

/** `562` or `562.1`. Undefined for any other text, and for a revision that is not in the history. */
function namedMoment(to: string, snapshots: SnapshotsCapability): NamedMoment | undefined {
  const [, revision, part] = /^(\d+)(\.\d+)?$/.exec(to) ?? [];
  if (revision === undefined) return undefined;
  if (part && snapshots.list().some(({ name }) => name === to)) return undefined;
  const moments = snapshots.momentsOfRevision(Number(revision));
  const wanted = `${Number(revision)}${part ?? ''}`;
  const found = moments.find(({ name, fullName }) => name === wanted || fullName === wanted);
  if (found) return found;
  const left = snapshots.leftWith(Number(revision));
  if (left?.snapshot && (part || !snapshots.search?.hasPassed(Number(revision))))
    throw new OrreryError('unknown-moment', `Revision ${to} is in a history that you left when you went back.`, {
      remedy: returnAdvice(left.snapshot),
    });
  if (!part) return undefined;
  throw new Error(`${to} is neither a snapshot nor a moment of the history. To list the moments, run: lab history`);
}

/** A bare revision may have been meant for the other side of a restore. */
function reuseNote(to: string, chosen: NamedMoment, snapshots: SnapshotsCapability): string | undefined {
  const others = snapshots
    .momentsOfRevision(chosen.revision)
    .filter(({ occurrence }) => occurrence !== chosen.occurrence);
  if (to === chosen.fullName || others.length === 0) return undefined;
  const list = others.map(({ fullName, at }) => `${fullName} (${timeOf(at)})`).join(', ');
  return `Because etcd was restored, it has had this revision more than once. This is ${chosen.fullName}, and not ${list}.`;
}

/** After a rewind, etcd counts the same numbers again, and the learner may remember the other moment. */
function rewoundNote({ revision, name }: NamedMoment, snapshots: SnapshotsCapability): string | undefined {
  const left = snapshots.leftWith(revision);
  if (left) {
    const note = `A history that you left when you went back had another revision ${revision}.`;
    return left.snapshot ? `${note} ${returnAdvice(left.snapshot)}` : note;
  }
  if (!snapshots.search?.hasPassed(revision) || snapshots.marks().some((mark) => mark.name === name)) return undefined;
  return `This is revision ${revision} from before you went back, and not the one that the cluster has passed since.`;
}

const returnAdvice = ({ name }: SnapshotView): string => `To return to that history, run: lab back "${name}"`;

function searchNote({ arrival, span }: SearchView): string[] {
  return [
    `You have gone back to revision ${arrival.revision}. Until you change something, you can still go to every line.`,
    `To return to where you began, at revision ${span.last.revision}, run: lab back undo`,
  ];
}

/** `1234`, `5m`, `undo`, or a snapshot's name. */
function destination(to: string, snapshots: SnapshotsCapability): Destination {
  if (/^\d+$/.test(to)) return { revision: Number(to), isListed: true };
  const [, count, unit] = /^(\d+)([smh])$/.exec(to) ?? [];
  if (unit) return { at: snapshots.span.last.at - Number(count) * UNITS[unit]! };
  if (to !== 'undo') return { snapshot: to };
  const left = snapshots.undo;
  if (!left) throw new Error('there is nothing to undo: you have not gone back yet');
  return { snapshot: left.id };
}
