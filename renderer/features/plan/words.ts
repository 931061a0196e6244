import type { GoalItem } from '../../../app/shared/goals/goal.ts';
import { count } from '../../ui/format.ts';

export const KIND_WORDS: Readonly<Record<GoalItem['kind'], string>> = {
  chapter: 'chapter',
  task: 'task',
  challenge: 'challenge',
  placement: 'round',
  exam: 'mock exam',
  'what-if': 'round',
};

/** A sum of estimates is no more exact than this. */
export function roughTime(minutes: number): string {
  if (minutes < 90) return count(Math.ceil(minutes / 5) * 5, 'minute');
  return count(minutes < 300 ? Math.round(minutes / 30) / 2 : Math.round(minutes / 60), 'hour');
}

const DAY_MS = 86_400_000;
const LONGEST_DAY_MINUTES = 8 * 60;

/** How much a day finishes the plan before the exam. @param date as `2027-03-31`, in the learner's time zone */
export function paceText(minutesLeft: number, date: string, now: Date): string {
  const days = (Date.parse(date) - Date.UTC(now.getFullYear(), now.getMonth(), now.getDate())) / DAY_MS;
  if (days < 0) return 'That date has passed.';
  if (days === 0) return 'Your exam is today. Good luck!';
  if (minutesLeft / days > LONGEST_DAY_MINUTES) return `The whole plan does not fit into ${count(days, 'day')}.`;
  return `About ${roughTime(minutesLeft / days)} a day for ${count(days, 'day')}`;
}
