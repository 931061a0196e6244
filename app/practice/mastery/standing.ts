import type { Attempt, Standing } from '../../contracts/practice/index.ts';

export const DAY_MS = 86_400_000;
/** Solving a task this soon after help or a failed check shows short-term memory, not mastery. */
const COOL_DOWN_MS = DAY_MS / 2;
/** Days until a task returns, by how often in a row it was mastered. */
const RETURN_DAYS = [1, 7, 21, 60];

/** @param history of all tasks, oldest first */
export function standingOf(task: string, history: readonly Attempt[]): Standing {
  let standing: Standing = { status: 'new' };
  let helpedAt = -Infinity;
  let streak = 0;
  let dueAt = 0;
  for (const last of history.filter((attempt) => attempt.task === task)) {
    if (last.score < 1 || last.help !== 'none') helpedAt = last.at;
    const isMastered = last.at - helpedAt >= COOL_DOWN_MS;
    if (!isMastered) streak = 0;
    // Repeating a mastered task early does not lengthen its interval.
    else if (streak === 0 || last.at >= dueAt) streak = Math.min(streak + 1, RETURN_DAYS.length - 1);
    dueAt = last.at + RETURN_DAYS[streak]! * DAY_MS;
    const shortfall = last.score < 1 ? 'missed' : 'helped';
    standing = { status: isMastered ? 'mastered' : shortfall, last, dueAt };
  }
  return standing;
}

/** Whether a perfect first check would count as mastery now. */
export function canMaster(task: string, history: readonly Attempt[], now: number): boolean {
  const perfect: Attempt = { task, seed: 0, at: now, source: 'practice', score: 1, help: 'none' };
  return standingOf(task, [...history, perfect]).status === 'mastered';
}

export const isDue = ({ dueAt }: Standing, now: number): boolean => dueAt !== undefined && dueAt <= now;
