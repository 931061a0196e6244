import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { kindOf } from '../../../shared/diagram/parts.ts';
import { LISTED, type Occurrence } from '../frames.ts';
import { keyOf } from '../words.ts';
import { isFailure, type Fact, type FactType, type FoldedFact } from './fact.ts';

export const MAX_FACTS = 50;
/** Failures come late, when a large app has filled the list. */
const KEPT_FOR_FAILURES = 10;
/** The same action within this time is one round. */
const ROUND_MS = 1_000;
/** From this round on, one beat stands for all further ones. */
const LAST_ROUND = 4;
/** What is over this soon was part of starting, and no failure. */
const PASSING_MS: Partial<Record<FactType, number>> = {
  probe: 60_000,
  unmatched: 60_000,
  unschedulable: 10_000,
  warning: 10_000,
};

const ACTIONS = new Set<FactType>(['asked', 'power', 'created', 'deleted', 'scaled']);
/** Told once, at the moment when the last object got there. */
const ARRIVALS = new Set<FactType>(['placed', 'ready', 'finished', 'gone', 'routed']);
/** One beat tells these for objects of any owner. */
const SHARED = new Set<FactType>(['asked', 'answered', 'refused', 'power', 'placed']);

/** Where in the cluster's history and in the journey something happened. */
export interface Position extends Omit<Occurrence, 'at'> {
  readonly atMs: number;
  readonly frame: number | undefined;
}

export const isSame = (one: ObjectRef | undefined, other: ObjectRef | undefined): boolean =>
  one?.name === other?.name && one?.kind === other?.kind && one?.namespace === other?.namespace;

function isAlike(one: Fact, other: Fact): boolean {
  if (one.type !== other.type || one.variant !== other.variant || one.code !== other.code) return false;
  if (one.object?.kind !== other.object?.kind) return false;
  if (one.type === 'refused' && one.refusal?.reason !== other.refusal?.reason) return false;
  const saysMore = one.type === 'asked' && (one.rollout ?? other.rollout ?? one.from) !== undefined;
  return (SHARED.has(one.type) && !saysMore) || isSame(one.subject, other.subject);
}

/**
 * The facts of one journey, folded as they arrive. Each becomes a beat.
 *
 * Invariants
 * 1. A folded fact's revision is one at which all of its objects had got there.
 * 2. Its size does not grow with time or with the number of replicas.
 */
export class FactList {
  #facts: FoldedFact[];
  #lastId: number;
  /** Subject → how many of its Pods have become ready or ended since its controller last acted. */
  readonly #progress = new Map<string, { ready: number }>();

  constructor(saved: readonly FoldedFact[] = []) {
    this.#facts = [...saved];
    this.#lastId = Math.max(0, ...saved.map(({ id }) => id));
  }

  get all(): readonly FoldedFact[] {
    return this.#facts;
  }

  clear(): void {
    this.#facts = [];
    this.#progress.clear();
  }

  add(fact: Fact, position: Position): void {
    this.#revise(fact, position);
    if (!this.#isWorthTelling(fact)) return;
    const earlier = this.#facts.filter((other) => isAlike(other, fact));
    const last = earlier.at(-1);
    const isNewRound = !last || this.#isOver(last, fact, position);
    if (!isNewRound) this.#fold(last, fact, position);
    else if (!last || earlier.length < LAST_ROUND) this.#begin(fact, position);
    else this.#fold(Object.assign(last, { isRepeated: true }), fact, position);
    if (fact.type === 'created' || fact.type === 'deleted') this.#progress.delete(subjectKey(fact));
  }

  #about(subject: ObjectRef | undefined): FoldedFact[] {
    return this.#facts.filter((fact) => isSame(fact.subject, subject));
  }

  #remove(unwanted: readonly FoldedFact[]): void {
    if (unwanted.length > 0) this.#facts = this.#facts.filter((fact) => !unwanted.includes(fact));
  }

  /** What a new fact changes about the earlier ones. */
  #revise(fact: Fact, position: Position): void {
    const story = this.#about(fact.subject);
    const { type } = fact;
    if (type === 'ready' || type === 'finished' || type === 'crashed') {
      const ready = this.#progress.get(subjectKey(fact))?.ready ?? 0;
      this.#progress.set(subjectKey(fact), { ready: ready + Number(type === 'ready') });
    }
    if (type === 'ready' || type === 'routed' || type === 'bound') {
      const hadConsequence = story.some((other) => other.type === 'restarted' || other.type === 'unready');
      const hasPassed = (other: FoldedFact): boolean =>
        position.atMs - other.atMs < (PASSING_MS[other.type] ?? 0) &&
        (other.type === 'unmatched' || isSame(other.objects.at(-1), fact.object));
      if (!hadConsequence) this.#remove(story.filter(hasPassed));
    }
    if (isFailure(fact)) {
      // The same failure again: what looked like a recovery was none.
      const first = story.findIndex((other) => isFailure(other) && isSame(other.object, fact.object));
      if (first >= 0) this.#remove(story.slice(first).filter((other) => other.type === 'ready'));
    }
    if (type === 'created' && fact.rollout) {
      // A new ReplicaSet after a change that left the template alone: a paused rollout was resumed.
      const change = story.find((other) => other.type === 'asked' && other.variant === 'change');
      if (change) change.rollout ??= fact.rollout;
    }
    if (type === 'settled' && !isRollingOut(story)) {
      const ready = story.findLast((other) => other.type === 'ready');
      if (ready && ready.to === undefined) Object.assign(ready, { to: fact.to, revision: position.revision });
    }
  }

  #isWorthTelling(fact: Fact): boolean {
    const story = this.#about(fact.subject);
    const has = (type: FactType, facts: readonly FoldedFact[] = story): boolean =>
      facts.some((other) => other.type === type);
    const isPodOf = (other: FoldedFact, type: FactType): boolean => other.type === type && other.object?.kind === 'Pod';
    const hasProgressed = this.#progress.has(subjectKey(fact));
    switch (fact.type) {
      case 'created':
        if (fact.rollout) return false;
        // After a rollout's first new Pods, each swap includes its own.
        return !isRollingOut(story) || !has('created') || (story.at(-1)?.type === 'created' && !hasProgressed);
      case 'placed': {
        const isFirstRound = story.filter(({ type }) => type === 'created').length <= 1;
        return has('unschedulable') || (isFirstRound && !isRollingOut(story));
      }
      case 'ready':
        return !isRollingOut(story);
      case 'settled':
        return isRollingOut(story);
      case 'gone':
        return !has('created');
      case 'unready':
        // A container that ends makes its Pod unready too, and a node that is lost all of its Pods.
        return has('probe') && !has('restarted');
      case 'routed':
        return has('asked') || has('unrouted') || !this.#facts.some((other) => isPodOf(other, 'created'));
      case 'unrouted': {
        const isChanged = (other: FoldedFact): boolean =>
          other.variant === 'change' && [fact.subject, fact.object].some((one) => isSame(one, other.object));
        return has('unready', this.#facts) || has('notReady', this.#facts) || this.#facts.some(isChanged);
      }
      case 'silent':
        return !has('power', this.#facts);
      default:
        return true;
    }
  }

  /** Whether a fact begins a new round, rather than adding to `last`. */
  #isOver(last: FoldedFact, fact: Fact, { atMs }: Position): boolean {
    const later = this.#facts.slice(this.#facts.indexOf(last) + 1);
    if (ACTIONS.has(fact.type)) {
      const isInterrupted = fact.type === 'asked' && fact.object?.kind !== 'Pod' && later.length > 0;
      const hasProgressed = !SHARED.has(fact.type) && this.#progress.has(subjectKey(fact));
      return atMs - last.atMs > ROUND_MS || isInterrupted || hasProgressed;
    }
    const ownLater = later.filter((other) => isSame(other.subject, fact.subject));
    if (ARRIVALS.has(fact.type)) return ownLater.some(isFailure) && includes(last, fact.object);
    return !includes(last, fact.object) && ownLater.some(({ type }) => type === 'created');
  }

  #begin(fact: Fact, position: Position): void {
    if (this.#facts.length >= MAX_FACTS - (isFailure(fact) ? 0 : KEPT_FOR_FAILURES)) return;
    const afterReady = this.#progress.get(subjectKey(fact))?.ready;
    const { object, node } = fact;
    const members = { objects: object ? [object] : [], count: object ? 1 : 0, nodes: node ? [node] : [] };
    this.#facts.push({ ...fact, ...members, ...position, afterReady, id: ++this.#lastId });
  }

  #fold(folded: FoldedFact, fact: Fact, position: Position): void {
    if (fact.type === 'power') {
      // Of all that stops with a machine, the cluster misses the kubelet.
      if (fact.component.startsWith('kubelet/')) Object.assign(folded, { component: fact.component }, position);
      // A group stops with its last instance.
      else if (folded.component.startsWith(`${fact.component}/`) && fact.variant === 'stopped')
        Object.assign(folded, { component: fact.component });
      folded.stopped = position.stopped;
      if (fact.node && kindOf(fact.component) === kindOf(folded.component))
        folded.nodes = [...new Set([...folded.nodes, fact.node])].slice(0, LISTED);
    }
    if (fact.fields) folded.fields = [...new Set([...(folded.fields ?? []), ...fact.fields])].slice(0, LISTED);
    if (!fact.object || includes(folded, fact.object)) return;
    // Beyond the listed ones, a failure that repeats cannot be told from that of another object.
    if (folded.count >= LISTED && !ACTIONS.has(fact.type) && !ARRIVALS.has(fact.type)) return;
    if (folded.count++ < LISTED) folded.objects = [...folded.objects, fact.object];
    if (fact.node && !folded.nodes.includes(fact.node) && folded.nodes.length < LISTED)
      folded.nodes = [...folded.nodes, fact.node];
    folded.revision = position.revision;
    if (fact.type === 'ready') folded.to = undefined;
    if (!ARRIVALS.has(fact.type) && !folded.isRepeated) return;
    Object.assign(folded, position);
    this.#facts = [...this.#facts.filter((other) => other !== folded), folded];
  }
}

const subjectKey = ({ subject }: Fact): string => (subject ? keyOf(subject) : '');

const includes = ({ objects }: FoldedFact, object: ObjectRef | undefined): boolean =>
  !object || objects.some((other) => isSame(other, object));

/** @param story the facts about one workload */
export function isRollingOut(story: readonly Fact[]): boolean {
  return story.findLastIndex(({ rollout }) => rollout) > story.findLastIndex(({ type }) => type === 'settled');
}
