import type { Beat } from '../../../contracts/explain/beat.ts';
import type { Frame } from '../../../contracts/explain/frame.ts';
import type { Ghost } from '../../../contracts/explain/journey.ts';
import { kindOf } from '../../../shared/diagram/parts.ts';
import { isHelmRecord } from '../words.ts';
import * as calls from './call-beats.ts';
import { claimOf } from './claims.ts';
import * as cluster from './cluster-beats.ts';
import * as controllers from './controller-beats.ts';
import { pause } from './controller-beats.ts';
import { isRollingOut, isSame } from './fact-list.ts';
import { isFailure, type FactType, type FoldedFact } from './fact.ts';
import type { Teller, Wording } from './phrases.ts';
import * as pods from './pod-beats.ts';
import * as requests from './request-beats.ts';

const TELLERS: Readonly<Record<FactType, Teller>> = { ...requests, ...calls, ...controllers, ...pods, ...cluster };

/** The ids of beats that have no fact of their own lie above those that do. */
const PAUSE_IDS = 100_000;
const GHOST_IDS = 200_000;

const ANY_ACTOR = 'so Kubernetes ';

type Unplaced = Omit<Beat, 'firstFrame'>;

/** The beats of a journey: what happened, and then what holds it up. */
export function beatsOf(all: readonly FoldedFact[], ghosts: readonly Ghost[], frames: readonly Frame[]): Beat[] {
  // That one request changed nothing is news only if none did.
  const news = all.filter((fact) => fact.type !== 'answered' && !isHelmsRecord(fact));
  const facts = news.length > 0 ? news : all.slice(-1);
  // The group can report before the member whose stop it follows from.
  if (facts[0]?.variant === 'no quorum' && facts[1]?.type === 'power') facts.splice(0, 2, facts[1], facts[0]);
  const last = facts.at(-1);
  if (!last) return [];
  const happened = facts.flatMap((fact) => tell(fact, facts));
  const awaited = ghosts.flatMap((ghost, index) => (ghost.stall ? [stall(ghost, index, frames.length, last)] : []));
  let next = 0;
  return [...happened, ...awaited].map((beat) => {
    const { frame, revision } = beat;
    const firstFrame = revision === undefined ? frame! : firstRelated(frames, next, frame ?? frames.length - 1);
    next = Math.max(next, (frame ?? -1) + 1);
    return { ...beat, firstFrame };
  });
}

/** Helm ends by noting the outcome in its Secret. As the last word, that would hide a refusal. */
function isHelmsRecord({ type, variant, objects }: FoldedFact): boolean {
  return type === 'asked' && variant === 'change' && objects.every(isHelmRecord);
}

/**
 * Where a beat's hops begin. Components work side by side, so the frames before its telling one may still be about
 * an earlier beat: a kubelet stops the old Pod while a controller replaces it.
 */
function firstRelated(frames: readonly Frame[], from: number, telling: number): number {
  const own = frames[telling];
  if (!own || from === 0 || from >= telling) return Math.min(from, telling);
  const isRelated = ({ stage, objects }: Frame): boolean =>
    stage === own.stage || objects.some((object) => own.objects.some((other) => isSame(object, other)));
  return from + frames.slice(from).findIndex(isRelated);
}

function tell(fact: FoldedFact, facts: readonly FoldedFact[]): Unplaced[] {
  const story = facts.filter(({ subject }) => isSame(subject, fact.subject));
  const beat = beatOf(fact, credited(TELLERS[fact.type](fact, story.slice(0, story.indexOf(fact))), fact, facts));
  const isLastWord = fact === story.findLast(({ type }) => type !== 'gaveUp');
  if (!isLastWord || !isRollingOut(story) || !(isFailure(fact) || fact.type === 'restarted')) return [beat];
  const refused = fact.variant === 'FailedCreate' && 'a new Pod cannot be created';
  const obstacle = fact.object?.kind === 'Pod' ? 'a new Pod is not ready' : refused;
  return obstacle ? [beat, { ...beatOf(fact, pause(obstacle, story)), id: PAUSE_IDS + fact.id }] : [beat];
}

/** Beats say "Kubernetes" for whichever component acted. One that the learner has just started is named. */
function credited(wording: Wording, { component }: FoldedFact, [first]: readonly FoldedFact[]): Wording {
  if (!wording.summary.includes(ANY_ACTOR)) return wording;
  if (first?.type !== 'power' || first.variant !== 'started' || first.component !== kindOf(component)) return wording;
  return {
    ...wording,
    summary: wording.summary.replace(ANY_ACTOR, `so ${first.component} `),
    cause: first.component,
  };
}

function beatOf(fact: FoldedFact, { title, summary, cause, isBefore, failed }: Wording): Unplaced {
  const { id, objects, atMs, stopped, frame, refusal, inferred } = fact;
  return {
    ...{ id, title, summary, atMs, stopped, frame },
    cause: cause ?? fact.subject ?? fact.component,
    effects: objects,
    claim: claimOf(fact),
    failed: failed ?? isFailure(fact),
    revision: isBefore ? (fact.before ?? fact.revision) : fact.revision,
    ...(refusal && { refusal }),
    ...(inferred && { inferred }),
  };
}

function stall(ghost: Ghost, index: number, frameCount: number, { atMs, stopped }: FoldedFact): Unplaced {
  return {
    ...{ id: GHOST_IDS + index, title: 'Held up', summary: ghost.stall!, atMs, stopped, frame: frameCount + index },
    cause: ghost.component,
    effects: ghost.object ? [ghost.object] : [],
    failed: ghost.state === 'blocked',
  };
}
