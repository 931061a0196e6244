// A plan is a goal with the learner's records filled in. Work counts for every goal.
import { EXAM_MINUTES, type AttemptView } from '../../contracts/ipc/exams.ts';
import type { ChallengeSummary } from '../../contracts/ipc/challenges.ts';
import type { ChapterSummary } from '../../contracts/lab/view.ts';
import type { Skill, TaskProgress, TodayOverview } from '../../contracts/practice/index.ts';
import { chapterIdsOf, FIRST_MOCK_EXAM, whatIf, type Goal, type GoalItem, type Stage } from './goal.ts';
import { FIRST_CHAPTER, FIRST_HOUR, GOALS, SWITCH_ON_CHAPTER } from './goals.ts';
import { chaptersToSkip, missSincePlacement, type Miss } from './known-chapters.ts';
import { lostTasks, resultInExam, withLostTasks } from './lost-tasks.ts';
import { FIRST_HOUR_ROUND, plannedRound, SITUATION_MINUTES } from './what-if-rounds.ts';
import type { FinishedPlans } from '../../contracts/lab/goals.ts';

const PLACEMENT_MINUTES = 20;

export type ChapterRecord = Pick<
  ChapterSummary,
  'id' | 'title' | 'summary' | 'minutes' | 'problem' | 'stepsDone' | 'stepsSkipped' | 'stepsTotal'
> &
  Partial<Pick<ChapterSummary, 'track' | 'isFinished' | 'incidentsLeft'>>;
export type SkillRecord = Pick<Skill, 'id' | 'chapter' | 'main'>;
export type ExamResult = Pick<AttemptView['tasks'][number], 'id' | 'score' | 'problem' | 'isVisited' | 'hasBrokenRule'>;
export type ExamRecord = Pick<AttemptView, 'exam' | 'score'> & { readonly tasks: readonly ExamResult[] };

/** What the course has, and how far the learner is with it. */
export interface Records {
  readonly chapters: readonly ChapterRecord[];
  readonly tasks: readonly TaskProgress[];
  readonly challenges: readonly ChallengeSummary[];
  /** Newest first. */
  readonly exams: readonly ExamRecord[];
  readonly placement: TodayOverview['placement'];
  /** Placement recommends skipping these. */
  readonly knownChapters: readonly string[];
  readonly sincePlacement?: TodayOverview['sincePlacement'];
  readonly skills?: readonly SkillRecord[] | undefined;
  readonly predicted?: TodayOverview['predicted'];
  readonly finishedPlans?: FinishedPlans;
  readonly now: number;
}

/**
 * `later`: the learner skipped some of its steps, or has just missed it, so it follows all open items.
 * `skipped`: the plan goes on without it. `known`: placement or a mock exam says that it may, and no miss says otherwise.
 * `optional`: it is not done, but the plan was finished, or has ended with a passed mock exam.
 * So is the rest of the first hour, for a learner who has begun another chapter.
 */
export type ItemState = 'open' | 'later' | 'done' | 'known' | 'skipped' | 'optional';

export interface PlanItem extends GoalItem {
  readonly title: string;
  readonly minutes: number;
  readonly state: ItemState;
  /** The share of its steps that are done, from 0 to 1. */
  readonly progress: number;
  /** It was added after the learner had finished the plan. */
  readonly isNew?: boolean | undefined;
  /** A task that lost points in a mock exam. */
  readonly wasLost?: boolean;
  /** How such a task ended there. */
  readonly inExam?: ExamResult;
  /** Why a chapter that placement left out is in the plan again. */
  readonly returnedBy?: Miss | undefined;
}

export interface PlanStage extends Stage {
  readonly items: readonly PlanItem[];
  /** Of the stage of lost tasks: how many more are left in the other stages. */
  readonly lostElsewhere?: number;
}

export interface Plan {
  readonly goal: Goal;
  readonly stages: readonly PlanStage[];
  readonly items: readonly PlanItem[];
  readonly minutesLeft: number;
}

type Standing = Omit<PlanItem, keyof GoalItem>;

export const isLeft = ({ state }: Pick<PlanItem, 'state'>): boolean => state === 'open' || state === 'later';

export const lostAndLeft = (items: readonly PlanItem[]): PlanItem[] =>
  items.filter((one) => one.wasLost && isLeft(one));

export const minutesLeftIn = (items: readonly PlanItem[]): number =>
  items.filter(isLeft).reduce((sum, { minutes, progress }) => sum + Math.ceil(minutes * (1 - progress)), 0);

const isBegun = ({ stepsDone, stepsSkipped }: ChapterRecord): boolean => stepsDone + stepsSkipped > 0;

const isOfFirstHour = (id: string): boolean => FIRST_HOUR.items.some((item) => item.id === id);

const hasGoneFurther = ({ chapters }: Records): boolean =>
  chapters.some((chapter) => isBegun(chapter) && !isOfFirstHour(chapter.id));

function chapterState(chapter: ChapterRecord, records: Records): ItemState {
  const { id, problem, stepsDone, stepsSkipped, stepsTotal } = chapter;
  if (problem) return 'skipped';
  if (chapter.isFinished || stepsDone === stepsTotal) return 'done';
  if (!isBegun(chapter) && chaptersToSkip(records).includes(id)) return 'known';
  return stepsDone + stepsSkipped < stepsTotal ? 'open' : 'later';
}

function chapterStanding(id: string, records: Records): Standing | undefined {
  const chapter = records.chapters.find((one) => one.id === id);
  if (!chapter) return undefined;
  const { title, minutes, stepsDone, stepsTotal } = chapter;
  const state = chapterState(chapter, records);
  const returnedBy = state === 'open' ? missSincePlacement(id, records) : undefined;
  return { title, minutes, state, progress: stepsDone / Math.max(1, stepsTotal), returnedBy };
}

/** A miss in later practice does not undo a solved task. One in a mock exam does. */
function taskState({ last, dueAt = 0, wasSolved }: TaskProgress, now: number): ItemState {
  if (last?.score === 1 || wasSolved) return 'done';
  return last?.source === 'practice' && dueAt > now ? 'later' : 'open';
}

function placementState(records: Records): ItemState {
  if (records.placement === 'finished') return 'done';
  // The goal may be chosen at the end of the first hour. Whoever goes further has declined the placement.
  return hasGoneFurther(records) ? 'skipped' : 'open';
}

/** Any but the first counts, whatever came after it. @param graded newest first */
const hasPassedAgain = (graded: readonly ExamRecord[]): boolean =>
  graded.slice(0, -1).some(({ score }) => score?.hasPassed);

/** @param graded newest first */
function examStanding(id: string, graded: readonly ExamRecord[]): Standing {
  const isFirst = id === FIRST_MOCK_EXAM.id;
  const isDone = isFirst ? graded.length > 0 : hasPassedAgain(graded);
  const title = isFirst ? 'Take a first mock exam' : 'Pass another mock exam';
  return { title, minutes: EXAM_MINUTES, state: isDone ? 'done' : 'open', progress: 0 };
}

function whatIfStanding(id: string, { predicted }: Records): Standing | undefined {
  const round = plannedRound(id);
  if (!round) return undefined;
  const { title, pairs, minutes = pairs.length * SITUATION_MINUTES } = round;
  const progress = Math.min(1, (predicted?.[id] ?? 0) / pairs.length);
  return { title, minutes, state: progress === 1 ? 'done' : 'open', progress };
}

/** Undefined: the course does not have the item, or has not listed it yet. */
function standingOf({ kind, id }: GoalItem, records: Records, graded: readonly ExamRecord[]): Standing | undefined {
  switch (kind) {
    case 'chapter':
      return chapterStanding(id, records);
    case 'task': {
      const task = records.tasks.find((one) => one.id === id);
      if (!task) return undefined;
      const { title, minutes } = task;
      return { title, minutes, state: taskState(task, records.now), progress: 0 };
    }
    case 'challenge': {
      const challenge = records.challenges.find((one) => one.id === id);
      if (!challenge) return undefined;
      const progress = challenge.stagesDone / challenge.stagesTotal;
      return { title: challenge.title, minutes: challenge.minutes, state: progress === 1 ? 'done' : 'open', progress };
    }
    case 'placement':
      return {
        title: 'Find out what you know',
        minutes: PLACEMENT_MINUTES,
        state: placementState(records),
        progress: 0,
      };
    case 'exam':
      return examStanding(id, graded);
    case 'what-if':
      return whatIfStanding(id, records);
  }
}

/** A chapter, task or challenge as a plan would have it. Undefined: the course does not have it. */
export function plannedItem(item: GoalItem, records: Records): PlanItem | undefined {
  const standing = standingOf(item, records, []);
  return standing && { ...item, ...standing };
}

export const furtherReadingOf = ({ furtherReading = [] }: Goal, records: Records): PlanItem[] =>
  furtherReading.flatMap((id) => plannedItem({ kind: 'chapter', id }, records) ?? []);

/** For a learner who passed the first hour by, it is no stage of its own, but opens the next one. */
function stagesFor({ stages }: Goal, records: Records): readonly Stage[] {
  const [first, second, ...later] = stages;
  const hasSwitchedOn = records.chapters.some((chapter) => chapter.id === SWITCH_ON_CHAPTER && isBegun(chapter));
  if (first !== FIRST_HOUR || !second || hasSwitchedOn || !hasGoneFurther(records)) return stages;
  return [{ ...second, items: [...first.items, ...second.items] }, ...later];
}

export function planOf(goal: Goal, records: Records): Plan {
  const graded = records.exams.filter(({ exam, score }) => exam === goal.exam && score);
  const hasEnded = hasPassedAgain(graded);
  const lost = hasEnded ? [] : lostTasks(goal.exam, records.tasks, graded[0]);
  const isLearned = (chapter: string): boolean => !isLeft(chapterStanding(chapter, records) ?? { state: 'open' });
  const finishedWith = records.finishedPlans?.[goal.id];
  const isOptional = ({ id }: GoalItem): boolean => {
    if (hasEnded || finishedWith) return true;
    // Every later chapter builds on the first, so that one stays due.
    return isOfFirstHour(id) && id !== FIRST_CHAPTER && hasGoneFurther(records);
  };
  const filledIn = (item: GoalItem): PlanItem[] => {
    const standing = standingOf(item, records, graded);
    if (!standing) return [];
    const isNew = finishedWith && !finishedWith.includes(item.id);
    if (isOptional(item) && isLeft(standing))
      return [{ ...item, ...standing, state: 'optional', isNew, returnedBy: undefined }];
    const task = item.kind === 'task' ? lost.find(({ id }) => id === item.id) : undefined;
    return [{ ...item, ...standing, ...(task && { wasLost: true, inExam: resultInExam(task, graded) }) }];
  };
  const filled = (stage: Stage): PlanStage => ({ ...stage, items: stage.items.flatMap(filledIn) });
  const { again, rest } = withLostTasks(stagesFor(goal, records), lost, isLearned);
  const own = rest.map(filled);
  const lostElsewhere = lostAndLeft(own.flatMap(({ items }) => items)).length;
  // The lost tasks stand where the learner is.
  const place = own.findIndex(({ items }) => items.some(({ state }) => state === 'open'));
  const stages = own
    .toSpliced(place < 0 ? own.length : place, 0, { ...filled(again), lostElsewhere })
    .filter(({ items }) => items.length > 0);
  const items = stages.flatMap((stage) => stage.items);
  return { goal, stages, items, minutesLeft: minutesLeftIn(items) };
}

/** The first open item, so that no gap stays behind. Undefined: the goal is reached. */
export const nextIn = (items: readonly PlanItem[]): PlanItem | undefined =>
  items.find(({ state }) => state === 'open') ?? items.find(isLeft);

/**
 * What to offer at the end of an item: the plan's next one, and the way on from here if that lies further back.
 * A teacher's chapters, which no goal has, follow each other. So do the last two items of the first hour, in any plan.
 */
export function itemsAfter(id: string, { items }: Plan, records: Records): PlanItem[] {
  const own = records.chapters.filter(({ track }) => track === 'custom');
  if (own.some((chapter) => chapter.id === id)) {
    const later = own.slice(own.findIndex((chapter) => chapter.id === id) + 1);
    return later
      .flatMap((chapter) => plannedItem({ kind: 'chapter', id: chapter.id }, records) ?? [])
      .filter(isLeft)
      .slice(0, 1);
  }
  const ending = id === SWITCH_ON_CHAPTER ? plannedItem(whatIf(FIRST_HOUR_ROUND), records) : undefined;
  if (ending && isLeft(ending)) return [ending];
  const position = items.findIndex((item) => item.id === id);
  const next = nextIn(items.filter((item) => item.id !== id));
  const onward = items.slice(position + 1).find(({ state }) => state === 'open');
  return [...new Set([next, onward])].filter((item) => item !== undefined);
}

/**
 * For a learner who has chosen none. A newcomer gets the one that opens with the first hour.
 * Anyone else gets, of the two goals without an exam, the one with more of their other chapters.
 */
export function likelyGoal(records: Records): Goal {
  if (!hasGoneFurther(records) && chaptersToSkip(records).every(isOfFirstHour)) return GOALS.architecture;
  const begun = records.chapters.filter((one) => isBegun(one) && !isOfFirstHour(one.id));
  const begunIn = (goal: Goal): number => begun.filter(({ id }) => chapterIdsOf(goal).includes(id)).length;
  return begunIn(GOALS.architecture) > begunIn(GOALS.ship) ? GOALS.architecture : GOALS.ship;
}
