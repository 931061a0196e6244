import type { GoalId } from '../../contracts/lab/goals.ts';
import type { ExamId } from '../../contracts/practice/exams.ts';

export interface GoalItem {
  readonly kind: 'chapter' | 'task' | 'challenge' | 'placement' | 'exam' | 'what-if';
  /** Of its workspace, if it has one. It is unique in a goal. */
  readonly id: string;
}

export interface Stage {
  readonly title: string;
  /** What the learner can do afterwards. It completes "You will be able to …". */
  readonly outcome: string;
  readonly items: readonly GoalItem[];
}

export interface Goal {
  readonly id: GoalId;
  readonly title: string;
  readonly exam?: ExamId;
  readonly stages: readonly Stage[];
  /** The chapters that the plan's end points to. They are no part of it. */
  readonly furtherReading?: readonly string[];
}

export const PLACEMENT: GoalItem = { kind: 'placement', id: 'placement-round' };
/** Any result completes it. */
export const FIRST_MOCK_EXAM: GoalItem = { kind: 'exam', id: 'first-mock-exam' };
/** It stays open until a later exam than the first is passed. */
export const LAST_MOCK_EXAM: GoalItem = { kind: 'exam', id: 'last-mock-exam' };

export const task = (id: string): GoalItem => ({ kind: 'task', id });
export const challenge = (id: string): GoalItem => ({ kind: 'challenge', id });
export const whatIf = (id: string): GoalItem => ({ kind: 'what-if', id });

/** @param items a string is the id of a chapter */
export const stage = (title: string, outcome: string, items: readonly (string | GoalItem)[]): Stage => ({
  title,
  outcome,
  items: items.map((item) => (typeof item === 'string' ? { kind: 'chapter', id: item } : item)),
});

export const itemsOf = ({ stages }: Goal): GoalItem[] => stages.flatMap(({ items }) => items);

export const chapterIdsOf = (goal: Goal): string[] =>
  itemsOf(goal).flatMap(({ kind, id }) => (kind === 'chapter' ? id : []));
