import type { Attempt, Standing } from '../../contracts/practice/index.ts';
import { dayOf } from '../today/days.ts';
import type { Learner } from '../today/learner.ts';
import { taskDueDay } from '../today/task-due.ts';

export const DAY_MS = 86_400_000;
/** Solving a task this soon after help or a failed check shows short-term memory, not mastery. */
const COOL_DOWN_MS = DAY_MS / 2;

/** @param history of all tasks, oldest first */
export function standingOf(task: string, history: readonly Attempt[]): Standing {
  let standing: Standing = { status: 'new' };
  let helpedAt = -Infinity;
  let wasSolved = false;
  for (const last of history.filter((attempt) => attempt.task === task)) {
    if (last.score < 1 || last.help !== 'none') helpedAt = last.at;
    const isMastered = last.at - helpedAt >= COOL_DOWN_MS;
    const shortfall = last.score < 1 ? 'missed' : 'helped';
    wasSolved = last.score === 1 || (wasSolved && last.source === 'practice');
    standing = { status: isMastered ? 'mastered' : shortfall, last, ...(wasSolved && last.score < 1 && { wasSolved }) };
  }
  return standing;
}

/**
 * With the time of its return. A mastered task returns with its skills. Any other stays open from the next day on.
 * @param learner asked only when needed, because the first answer reads all reps
 */
export function scheduledStanding(task: string, history: readonly Attempt[], learner: () => Learner): Standing {
  const standing = standingOf(task, history);
  const { status, last } = standing;
  if (!last) return standing;
  const days = status === 'mastered' ? taskDueDay(task, history, learner()) - dayOf(last.at) : 1;
  return { ...standing, dueAt: last.at + Math.max(1, days) * DAY_MS };
}

/** Whether a perfect first check would count as mastery now. */
export function canMaster(task: string, history: readonly Attempt[], now: number): boolean {
  const perfect: Attempt = { task, seed: 0, at: now, source: 'practice', score: 1, help: 'none' };
  return standingOf(task, [...history, perfect]).status === 'mastered';
}

export const isDue = ({ dueAt }: Standing, now: number): boolean => dueAt !== undefined && dueAt <= now;
