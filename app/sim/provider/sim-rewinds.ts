import { OUTBOUND_KEY } from '../apiserver/outbound/outbound-gate.ts';
import { WIRES } from '../assembly/sim-cluster.ts';
import { TERMS } from '../cloud-controller/account.ts';
import { marksIn } from '../durability/history.ts';
import type { Image } from '../durability/image.ts';
import { pastAfter, revisionsLeft, REWIND, type LeftRevisions, type Rewind } from '../durability/rewind.ts';
import type { Snapshot, SnapshotShelf } from '../durability/snapshot-shelf.ts';
import { Timeline, type Past } from '../durability/timeline.ts';
import { INDEX as OWN_IMAGES } from '../images/own/own-images.ts';
import { KEY as REGISTRY } from '../images/own/registry.ts';
import { KEY as STAND_IN_SETTINGS } from '../images/stand-in/settings.ts';

/** Records that never change by themselves, and whose changes make no line in the history. */
const SETTINGS: ReadonlySet<string> = new Set([OUTBOUND_KEY, WIRES, TERMS, OWN_IMAGES, REGISTRY, STAND_IN_SETTINGS]);

/** A moment of the present history or of a search's origin, or a state that was kept. */
export type Target =
  { readonly line: Timeline; readonly seq: number } | { readonly snapshot: string; readonly image: Image };

export interface Search {
  readonly origin: Snapshot;
  /** The history that leads to the origin. */
  readonly line: Timeline;
  /** The entry of the present history at which the last rewind arrived. */
  readonly arrivalSeq: number;
}

/** Takes the timeline to other moments, and keeps the way back. `durability/rewind.ts` explains the terms. */
export class SimRewinds {
  readonly #timeline: () => Timeline;
  readonly #shelf: SnapshotShelf;
  /** How presents that were left came to be, so that whoever comes back can go further back. The shelf saves only origins'. */
  readonly #pasts = new Map<string, Past>();
  #originLine: { readonly id: string; readonly line: Timeline | undefined } | undefined;

  constructor(timeline: () => Timeline, shelf: SnapshotShelf) {
    this.#timeline = timeline;
    this.#shelf = shelf;
  }

  /** Undefined unless the learner has gone back and changed nothing since. */
  get search(): Search | undefined {
    const rewind = this.#lastRewind;
    const origin = rewind?.isSearch ? this.#snapshot(rewind.undo) : undefined;
    if (!rewind || !origin || hasChangedSince(this.#timeline(), rewind.seq)) return undefined;
    const line = this.#lineTo(origin);
    return line && { origin, line, arrivalSeq: rewind.seq };
  }

  /** The history whose lines are listed. */
  get listed(): Timeline {
    return this.search?.line ?? this.#timeline();
  }

  get undo(): Snapshot | undefined {
    return this.#snapshot(this.#lastRewind?.undo) ?? this.#newestAutomatic;
  }

  /** Whether a history that was left had this revision at another moment, and where that history ends if it is still kept. */
  leftWith(revision: number): { readonly snapshot: Snapshot | undefined } | undefined {
    const left = leftBehindBy(this.listed).findLast(({ from, to }) => from <= revision && revision <= to);
    return left && { snapshot: this.#shelf.hasHistory(left.snapshot) ? this.#snapshot(left.snapshot) : undefined };
  }

  /** Call it while the cluster is switched off. If the present cannot be saved, it throws and the timeline stays. */
  async goTo(target: Target, label: Pick<Snapshot, 'name' | 'savedAt'>): Promise<void> {
    const timeline = this.#timeline();
    const { search } = this;
    const arrival = this.#stateAt(target);
    // The end of another history is no stop on the way: the learner has returned, and that history is listed.
    const returnsTo = 'snapshot' in target && this.#shelf.hasHistory(target.snapshot) ? target.snapshot : undefined;
    const left = await this.#keepPresent(label, { isOrigin: !search });
    const origin = { id: search?.origin.id ?? left.id, line: search?.line ?? timeline };
    const leftBehind = leftBehindBy(origin.line).filter(({ snapshot }) => snapshot !== returnsTo);
    const revisions = revisionsLeft(origin.line, arrival.past);
    if (revisions) leftBehind.push({ ...revisions, snapshot: origin.id });

    if ('line' in target && target.line === timeline) timeline.goBackTo(target.seq);
    else timeline.startFrom(arrival.image, arrival.past);
    // The clock of the cluster that was switched off still shows the time that was left.
    timeline.now = () => arrival.image.at;
    timeline.put(REWIND, {
      seq: arrival.image.seq,
      left: left.id,
      undo: returnsTo === origin.id ? left.id : origin.id,
      isSearch: returnsTo === undefined,
      leftBehind,
    } satisfies Rewind);
  }

  /** Undefined if its snapshot was removed, or the cluster was taken back in another way since. */
  get #lastRewind(): Rewind | undefined {
    const rewind = this.#timeline().get<Rewind>(REWIND);
    const newest = this.#newestAutomatic;
    return rewind && newest && Number(newest.id) <= Number(rewind.left) ? rewind : undefined;
  }

  get #newestAutomatic(): Snapshot | undefined {
    return this.#shelf.list().findLast(({ automatic }) => automatic);
  }

  #snapshot(id: string | undefined): Snapshot | undefined {
    return this.#shelf.list().find((one) => one.id === id && one.automatic);
  }

  #pastOf(id: string): Past | undefined {
    return this.#pasts.get(id) ?? this.#shelf.history(id);
  }

  #lineTo({ id, at }: Snapshot): Timeline | undefined {
    if (this.#originLine?.id !== id) {
      const past = this.#pastOf(id);
      this.#originLine = { id, line: past && new Timeline({ startAt: at, past }) };
    }
    return this.#originLine.line;
  }

  #stateAt(target: Target): { readonly image: Image; readonly past: Past } {
    if ('snapshot' in target)
      return { image: target.image, past: this.#pastOf(target.snapshot) ?? { base: target.image, entries: [] } };
    const { base, entries } = target.line.past;
    const past = { base, entries: entries.filter(({ seq }) => seq <= target.seq) };
    return { image: target.line.imageAt(target.seq), past };
  }

  async #keepPresent(label: Pick<Snapshot, 'name' | 'savedAt'>, options: { isOrigin: boolean }): Promise<Snapshot> {
    const timeline = this.#timeline();
    const { past } = timeline;
    const names = new Set(this.#shelf.list().map(({ name }) => name));
    let { name } = label;
    for (let count = 2; names.has(name); count++) name = `${label.name} (${count})`;
    const history = options.isOrigin ? past : undefined;
    const left = await this.#shelf.save(timeline.imageAt(), { ...label, name, automatic: true }, history);
    this.#pasts.set(left.id, past);
    for (const id of this.#pasts.keys()) if (!this.#snapshot(id)) this.#pasts.delete(id);
    return left;
  }
}

const leftBehindBy = (timeline: Timeline): readonly LeftRevisions[] => timeline.get<Rewind>(REWIND)?.leftBehind ?? [];

function hasChangedSince(timeline: Timeline, seq: number): boolean {
  // What the history has forgotten may have been a change.
  if (seq < timeline.first.seq) return true;
  // A command that still runs may have changed files since the last entry.
  timeline.saveFiles();
  const past = pastAfter(timeline, seq);
  return marksIn(past).length > 0 || past.entries.some(({ steps }) => steps.some(([key]) => SETTINGS.has(key)));
}
