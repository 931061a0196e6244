// How an exam's plan brings back what a mock exam lost.
import type { ExamId, TaskProgress } from '../../contracts/practice/index.ts';
import { stage, task, type GoalItem, type Stage } from './goal.ts';
import type { ExamRecord, ExamResult } from './plan.ts';

/** A task that could not be graded has lost nothing. */
const hasLostPoints = ({ score, problem }: ExamResult): boolean => score !== 1 && problem === undefined;

/** Those that lost points in the latest exam, even if they are solved by now, and those still left from earlier ones. */
export function lostTasks(
  exam: ExamId | undefined,
  tasks: readonly TaskProgress[],
  latest: ExamRecord | undefined,
): TaskProgress[] {
  const inLatest = latest?.tasks.filter(hasLostPoints) ?? [];
  const isLost = ({ id, last }: TaskProgress): boolean =>
    inLatest.some((one) => one.id === id) || (last?.source === 'exam' && last.score < 1);
  return tasks.filter((one) => one.exam === exam && isLost(one));
}

/** As the review has it. An exam that was deleted has left only the score. @param graded newest first */
export function resultInExam({ id, last }: TaskProgress, graded: readonly ExamRecord[]): ExamResult {
  const result = graded.flatMap(({ tasks }) => tasks).find((one) => one.id === id && hasLostPoints(one));
  return result ?? { id, isVisited: true, score: last?.score ?? 0 };
}

/** What the learner came closest to solving is first, and what they never tried is last. */
const byProgress = (a: TaskProgress, b: TaskProgress): number => (b.last?.score ?? -1) - (a.last?.score ?? -1);

/**
 * A lost task comes at once, in a stage of its own, if the learner has its chapter behind them, or earned some of its points.
 * Any other would only be lost again, so it follows its chapter.
 */
export function withLostTasks(
  stages: readonly Stage[],
  lost: readonly TaskProgress[],
  isLearned: (chapter: string) => boolean,
): { readonly again: Stage; readonly rest: readonly Stage[] } {
  const planned = stages.flatMap(({ items }) => items);
  const has = (kind: GoalItem['kind'], id: string): boolean =>
    planned.some((one) => one.kind === kind && one.id === id);
  const first = lost.filter(({ chapter, last }) => isLearned(chapter) || last?.score || !has('chapter', chapter));
  const added = lost.filter((one) => !first.includes(one) && !has('task', one.id));
  const rearranged = (item: GoalItem): GoalItem[] => {
    if (item.kind === 'task') return first.some(({ id }) => id === item.id) ? [] : [item];
    return [item, ...added.filter(({ chapter }) => chapter === item.id).map(({ id }) => task(id))];
  };
  const rest = stages.map((one) => ({ ...one, items: one.items.flatMap(rearranged) }));
  const again = first.toSorted(byProgress).map(({ id }) => task(id));
  return { again: stage('Win back lost points', 'solve the tasks that lost points in a mock exam', again), rest };
}
