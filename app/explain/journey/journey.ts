import type { Passage } from '../../contracts/explain/passage.ts';
import type { Hop, JourneySummary } from '../../contracts/explain/journey.ts';
import type { Frame } from '../../contracts/explain/frame.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isSystemObject } from '../../shared/namespaces.ts';
import { FactList } from './beats/fact-list.ts';
import type { Fact, FoldedFact } from './beats/fact.ts';
import { FrameList, type Occurrence } from './frames.ts';
import type { HopDraft } from './hop-draft.ts';
import { counted, keyOf } from './words.ts';

export const MAX_HOPS = 120;
const FIGURE_SETTLES_MS = 30_000;
const MAX_REASONS = 3;
const LISTED_MEMBERS = 50;
/** The replay shows a loop, such as crashing and restarting, this many times. */
const REPLAYED_ROUNDS = 2;

/** A hop as it is saved: with what later occurrences need to fold into it. */
export interface SavedHop extends Hop {
  readonly key: string;
  readonly nodes: readonly string[];
  readonly hasMixedKinds: boolean;
}

interface OpenHop {
  readonly hop: { -readonly [Field in keyof Omit<Hop, 'members'>]: Hop[Field] };
  members: Set<string>;
  readonly nodes: Set<string>;
  hasMixedKinds: boolean;
}

/**
 * The hops of one command, folded as they arrive.
 *
 * Invariants
 * 1. Hops are numbered by their first occurrence, and a number never changes once the command has written something.
 * 2. Its size does not grow with time: a crash loop adds to counters only.
 */
export class Journey {
  /** Of its latest request. It is not saved. */
  passage: Passage | undefined;
  /** Zero until the store keeps it. */
  id = 0;
  command: string;
  at: number;
  effect: JourneySummary['effect'] = 'read';
  /** All that it has stored is the client's own record of the command. It is not saved. */
  isBookkeeping = false;
  isTruncated = false;
  /** The store has let go of it. */
  isDropped = false;
  readonly #hops = new Map<string, OpenHop>();
  readonly frames: FrameList;
  /** It was saved without frames. Later ones would be a replay without a beginning. */
  readonly #lacksFrames: boolean;
  readonly facts: FactList;
  /** The same for the facts that beats are made of. */
  readonly #lacksFacts: boolean;
  /** The frame of the latest hop. */
  #lastFrame: number | undefined;
  #lasting: OpenHop | undefined;
  /** The command itself named an object in a system namespace. */
  #concernsSystem: boolean;

  constructor(
    command: string,
    at: number,
    saved: readonly SavedHop[] = [],
    frames: readonly Frame[] = [],
    facts: readonly FoldedFact[] = [],
  ) {
    this.facts = new FactList(facts);
    this.#lacksFacts = saved.length > 0 && facts.length === 0;
    this.frames = new FrameList(frames);
    this.#lacksFrames = saved.length > 0 && frames.length === 0;
    this.#concernsSystem = saved.some(({ stage, object }) => stage === 'request' && isSystem(object));
    this.command = command;
    this.at = at;
    for (const { key, nodes, members, hasMixedKinds, ...hop } of saved)
      this.#hops.set(key, { hop, members: new Set(members), nodes: new Set(nodes), hasMixedKinds });
  }

  get summary(): JourneySummary {
    // A refused read is shown like a refused write. It stays a read here, so that a write that follows replaces it.
    const isRefusedRead = this.effect === 'read' && this.facts.all.some(({ refusal }) => refusal);
    return { id: this.id, command: this.command, at: this.at, effect: isRefusedRead ? 'none' : this.effect };
  }

  /** The reads that prepare a write are not part of its story. */
  beginWriting(): void {
    if (this.effect !== 'read') return;
    this.effect = 'none';
    this.#hops.clear();
    this.frames.clear();
    this.facts.clear();
  }

  /** What happens to system Pods on the side, as when a node stops, would bury the learner's own. */
  concerns(object: ObjectRef | undefined): boolean {
    return this.#concernsSystem || !isSystem(object);
  }

  add(draft: HopDraft, occurrence: Occurrence): void {
    const { at, inferred } = occurrence;
    // A drain evicts system Pods too, and is not about them.
    const isEviction = draft.message?.startsWith('POST pods/eviction');
    if (draft.stage === 'request' && !draft.call && isSystem(draft.object) && !isEviction) this.#concernsSystem = true;
    if (!this.concerns(draft.object)) return;
    if (this.#hops.size === 0) this.at = at;
    const offsetMs = Math.max(0, at - this.at);
    const key = this.#keyOf(draft, offsetMs);
    const open = this.#hops.get(key) ?? this.#open(key, draft, offsetMs);
    if (!open) return;
    const { hop, members, nodes } = open;
    // Once names have been forgotten, a new object cannot be told from a repeated one.
    if (draft.object && members.size === hop.count) hop.count = members.add(keyOf(draft.object)).size;
    if (draft.object?.kind !== hop.object?.kind) open.hasMixedKinds = true;
    if (draft.node) nodes.add(draft.node);
    if (draft.reason && hop.reasons.length < MAX_REASONS && !hop.reasons.includes(draft.reason))
      hop.reasons = [...hop.reasons, draft.reason];
    if (inferred) hop.inferred = true;
    hop.times++;
    hop.endMs = offsetMs;
    const kind = open.hasMixedKinds ? 'object' : (hop.object?.kind ?? 'object');
    hop.summary = draft.say({
      objects: hop.count === 1 ? `${kind} ${hop.object?.name}` : counted(hop.count, kind),
      nodes: nodes.size > 1 ? `${nodes.size} nodes` : (draft.node ?? ''),
    });
    const isLoop = (hop.isProblem || draft.act === 'run') && hop.times > REPLAYED_ROUNDS * Math.max(1, hop.count);
    if (!isLoop && !this.#lacksFrames) this.#lastFrame = this.frames.add(draft, hop.number, offsetMs, occurrence);
  }

  /** Call it after the hops of the same event: the last of them becomes the beat's most telling hop. */
  tell(fact: Fact, { at, ...occurrence }: Occurrence): void {
    if (this.#lacksFacts || this.#hops.size === 0 || !this.concerns(fact.object)) return;
    this.facts.add(fact, { ...occurrence, atMs: Math.max(0, at - this.at), frame: this.#lastFrame });
  }

  /** Frees the hops: recent events may still point here. */
  drop(): void {
    this.isDropped = true;
    this.#hops.clear();
    this.frames.clear();
    this.facts.clear();
    this.#lasting = undefined;
  }

  hops(): Hop[] {
    return [...this.#hops.values()].map(viewOf);
  }

  save(): SavedHop[] {
    return [...this.#hops].map(([key, open]) => ({
      ...viewOf(open),
      key,
      nodes: [...open.nodes],
      hasMixedKinds: open.hasMixedKinds,
    }));
  }

  /** Keeps at most about `budget` object names, and returns how many it keeps. */
  trimMembers(budget: number): number {
    let kept = 0;
    for (const open of this.#hops.values()) {
      if (kept + open.members.size > budget) open.members = new Set(firstMembers(open));
      kept += open.members.size;
    }
    return kept;
  }

  #keyOf({ key, figure }: HopDraft, offsetMs: number): string {
    const hop = figure === undefined ? undefined : this.#hops.get(key)?.hop;
    const isHistory = hop && offsetMs - hop.endMs > FIGURE_SETTLES_MS && !hop.summary.endsWith(figure ?? '');
    return isHistory ? `${key} ${figure}` : key;
  }

  #open(key: string, draft: HopDraft, startMs: number): OpenHop | undefined {
    if (this.#hops.size >= MAX_HOPS) {
      this.isTruncated = true;
      return undefined;
    }
    const { stage, component, from, to, object, note, message, isProblem } = draft;
    const counters = { number: this.#hops.size + 1, startMs, endMs: startMs, count: 0, times: 0 };
    const hop = { ...counters, stage, component, from, to, object, note, message, isProblem, summary: '', reasons: [] };
    const open: OpenHop = { hop, members: new Set(), nodes: new Set(), hasMixedKinds: false };
    if (this.#lasting) this.#lasting.hop.endMs = startMs;
    this.#lasting = draft.lasts ? open : undefined;
    this.#hops.set(key, open);
    return open;
  }
}

const isSystem = (object: ObjectRef | undefined): boolean => isSystemObject(object ?? {});

function firstMembers({ members }: OpenHop): string[] {
  const first: string[] = [];
  for (const member of members) if (first.push(member) === LISTED_MEMBERS) break;
  return first;
}

function viewOf(open: OpenHop): Hop {
  return { ...open.hop, members: firstMembers(open) };
}
