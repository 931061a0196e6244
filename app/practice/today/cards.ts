// What the learner remembers of each skill, as FSRS models it, derived from the evidence.
import { Rating, type FSRSState, type Grade } from 'ts-fsrs';
import { FSRS6_DEFAULT_WEIGHTS, FSRS6_MODEL_BOUNDS, FSRS6Algorithm } from 'ts-fsrs/models/fsrs-6';
import { SUPPORT_LEVELS, type SkillState, type Support } from '../../contracts/practice/index.ts';
import type { CourseSkill } from './course-skills.ts';
import type { Evidence } from './evidence.ts';

export interface Card {
  readonly memory: FSRSState;
  /** Of the last evidence, credit included. */
  readonly day: number;
  /** Of the last evidence about this skill itself. */
  readonly ownDay: number;
  readonly repDay: number | undefined;
  /** Set while its last day had a miss of any source. */
  readonly missDay: number | undefined;
  /** Reps missed in a row. */
  readonly misses: number;
  /** It was last missed in a placement, task or mock exam, and no round has brought it back yet. */
  readonly isMissedElsewhere?: boolean;
  /** What its next rep shows. */
  readonly support: Support;
  /** When it was first met, or was last shown or missed. */
  readonly learnedDay: number | undefined;
  /** Its last test was passed with nothing but the goal, on a later day than it was learned. */
  readonly isRecalled: boolean;
  /** It has only credit from skills that build on it. */
  readonly isImplied?: true;
}

export type Cards = ReadonlyMap<string, Card>;

/** Credit from other skills does not put a skill off for longer either. */
const LONGEST_INTERVAL_DAYS = 60;
const SOLID_STABILITY_DAYS = 7;
/** A skill is due when the chance of recalling it has fallen to this. */
const DUE_RECALL = 0.9;
const FADING_RECALL = 0.85;
const FADING_AFTER_DAYS = 7;
/** Travel moves the date by up to two days. Evidence from further ahead was dated by another clock. */
const TRAVEL_DAYS = 2;

const COUNTS_SAME_DAY_REVIEWS = true;
// Version 7 would move the due dates of stored evidence.
const model = new FSRS6Algorithm([...FSRS6_DEFAULT_WEIGHTS], COUNTS_SAME_DAY_REVIEWS, FSRS6_MODEL_BOUNDS);

const isRep = ({ round }: Evidence): boolean => round !== undefined;
const isUnaided = ({ result, support = 'goal', source }: Evidence): boolean =>
  result === 'pass' && support === 'goal' && source !== 'quiz';
/** A rep whose answers were not understood. It has its place in a round, and says nothing about its skill. */
export const isUncounted = (evidence: Evidence): boolean => isRep(evidence) && evidence.result === 'met';
/** Placement and mock exams also ask for what was never taught. A partial score does not say which skill earned it. */
export const isProbeMiss = ({ source, result }: Evidence): boolean =>
  (source === 'placement' || source === 'exam') && result === 'miss';

/** Years of evidence are not gone through again for every question. */
const checkpoints = new WeakMap<readonly CourseSkill[], { evidence: readonly Evidence[]; cards: Cards }>();

/** @param evidence oldest first */
export function cardsOf(evidence: readonly Evidence[], skills: readonly CourseSkill[]): Cards {
  const known = checkpoints.get(skills);
  const start = known?.evidence.every((one, index) => one === evidence[index]) ? known : undefined;
  const cards = new Map(start?.cards);
  for (let index = start?.evidence.length ?? 0; index < evidence.length; index++) {
    // The last entry may be only a guess at how the open rep will end.
    if (index === evidence.length - 1)
      checkpoints.set(skills, { evidence: evidence.slice(0, -1), cards: new Map(cards) });
    apply(evidence[index]!, cards, skills);
  }
  return cards;
}

function apply(evidence: Evidence, cards: Map<string, Card>, skills: readonly CourseSkill[]): void {
  const { skill, result, day } = evidence;
  const card = cards.get(skill);
  // Nobody forgets what they have never learned.
  const isUntaught = !card && evidence.isNewcomersMiss;
  if (isUntaught || isUncounted(evidence) || (card && result === 'met')) return;
  cards.set(skill, reviewed(card, evidence));
  if (!isUnaided(evidence)) return;
  for (const id of skills.find((one) => one.id === skill)?.buildsOn ?? []) cards.set(id, credited(cards.get(id), day));
}

function gradeOf({ result, support, source }: Evidence): Grade {
  if (result === 'miss') return Rating.Again;
  // A whole task without help shows more than a rep does.
  if (result === 'pass' && (source === 'task' || source === 'exam')) return Rating.Easy;
  return result === 'pass' && support !== 'command' ? Rating.Good : Rating.Hard;
}

function nextMemory(card: Card | undefined, day: number, grade: Grade): FSRSState {
  return model.next_state(card?.memory ?? null, Math.max(0, day - (card?.day ?? day)), grade);
}

/** On the day of a chapter's steps FSRS adds little for a recall, which would be due as soon as a miss. */
function memoryAfter(card: Card | undefined, evidence: Evidence): FSRSState {
  const memory = nextMemory(card, evidence.day, gradeOf(evidence));
  if (!isUnaided(evidence)) return memory;
  const first = nextMemory(undefined, evidence.day, gradeOf(evidence));
  return { ...memory, stability: Math.max(memory.stability, first.stability) };
}

function reviewed(card: Card | undefined, evidence: Evidence): Card {
  const { day, result, source } = evidence;
  const isMissedElsewhere = isProbeMiss(evidence) || (source === 'task' && result === 'miss');
  // Placement is not there to teach, so a round may ask for its miss on the same day.
  const wasPracticed = isRep(evidence) && !isMissedElsewhere;
  const repMisses = result === 'miss' ? (card?.misses ?? 0) + 1 : 0;
  return {
    memory: memoryAfter(card, evidence),
    day,
    ownDay: day,
    isMissedElsewhere,
    repDay: wasPracticed ? day : card?.repDay,
    missDay: result === 'miss' || card?.missDay === day ? day : undefined,
    misses: wasPracticed ? repMisses : (card?.misses ?? 0),
    support: supportAfter(card?.support ?? 'command', evidence),
    ...recallAfter(card, evidence),
  };
}

function recallAfter(card: Card | undefined, evidence: Evidence): Pick<Card, 'learnedDay' | 'isRecalled'> {
  const { day, result, source } = evidence;
  const wasRecalled = card?.isRecalled ?? false;
  if (isUnaided(evidence)) {
    // After a clock was set back, the days count from now.
    const learnedDay = Math.min(card?.learnedDay ?? day, day);
    return { learnedDay, isRecalled: wasRecalled || day > learnedDay };
  }
  const isTest = source !== 'step' && source !== 'quiz';
  return { learnedDay: day, isRecalled: wasRecalled && !isTest && result !== 'miss' };
}

function supportAfter(before: Support, evidence: Evidence): Support {
  const { source, result, support = before } = evidence;
  // With help, a rep would not test the assumption.
  if (source === 'assumed') return 'goal';
  if (!isRep(evidence)) return isUnaided(evidence) ? 'goal' : before;
  const step = { pass: 1, helped: 0, met: 0, miss: -1 }[result];
  return SUPPORT_LEVELS[SUPPORT_LEVELS.indexOf(support) + step] ?? support;
}

/** Using a skill inside another counts as a weak recall, and says nothing about how hard it is. */
function credited(card: Card | undefined, day: number): Card {
  const memory = nextMemory(card, day, Rating.Hard);
  if (!card) {
    const untested = { repDay: undefined, missDay: undefined, misses: 0, learnedDay: undefined, isRecalled: false };
    return { ...untested, memory, day, ownDay: day, support: 'goal', isImplied: true };
  }
  const stability = Math.max(card.memory.stability, memory.stability);
  return { ...card, day: Math.max(day, card.day), memory: { ...card.memory, stability } };
}

export function dueDay({ memory, day, ownDay, repDay, missDay, misses }: Card, today: number): number {
  // How long ago that was is unknown. One review puts the card on this clock, with its stability.
  if (day > today + TRAVEL_DAYS) return today;
  if (misses > 0 && repDay !== undefined) return Math.min(repDay, day) + 1;
  if (missDay !== undefined) return missDay + 1;
  return Math.min(day + model.next_interval(memory.stability, DUE_RECALL), ownDay + LONGEST_INTERVAL_DAYS);
}

export function stateOf(card: Card | undefined, today: number): SkillState {
  if (!card) return 'new';
  const { stability } = card.memory;
  const elapsed = today - card.day;
  if (elapsed >= FADING_AFTER_DAYS && model.forgetting_curve(elapsed, stability) < FADING_RECALL) return 'fading';
  return card.isRecalled && stability >= SOLID_STABILITY_DAYS ? 'solid' : 'learning';
}
