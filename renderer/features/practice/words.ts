import {
  COMPETENCIES,
  EXAM_IDS,
  EXAMS,
  type Help,
  type Mastery,
  type Standing,
  type TaskSummary,
  type TaskView,
} from '../../../app/contracts/practice/index.ts';
import { count } from '../../ui/format.ts';
import { matchesQuery } from '../../ui/search.ts';

const HOUR_MS = 3_600_000;
const HELP_USED: Readonly<Record<Help, string>> = {
  none: 'so soon after help or a failed check',
  feedback: 'after a failed check',
  hint: 'with a hint, Why or a power switch',
  solution: 'after seeing the solution',
};

export const EXAM_OPTIONS = EXAM_IDS.map((value) => ({ value, label: EXAMS[value].name, title: EXAMS[value].title }));

export const percent = (share: number): string => `${Math.round(share * 100)}%`;

export const competenciesText = ({ competencies }: TaskSummary): string =>
  competencies.map((id) => COMPETENCIES.get(id)?.title).join(' · ');

export const masteryText = ({ mastered, total }: Mastery): string =>
  total === 0 ? 'no task' : `${mastered} of ${count(total, 'task')} mastered`;

export function taskKeywords(task: TaskSummary): string {
  const domain = COMPETENCIES.get(task.competencies[0] ?? '')?.domain.title;
  return [task.id, ...task.competencies, competenciesText(task), domain].join(' ');
}

export const matchesTask = (query: string, task: TaskSummary): boolean =>
  matchesQuery(query, task.title, taskKeywords(task));

export function statusText({ status, last }: Standing): string {
  if (status === 'missed') return last?.score ? `Scored ${percent(last.score)}` : 'Not solved';
  return { new: 'Not tried', helped: 'Solved with help', mastered: 'Mastered' }[status];
}

/** Accounts for every task, in the words of a mock exam's review. */
export function resultsText(tasks: readonly Standing[]): string {
  const withStatus = (wanted: Standing['status']): Standing[] => tasks.filter(({ status }) => status === wanted);
  if (withStatus('new').length === tasks.length) return `${count(tasks.length, 'task')}, not tried yet`;
  const groups = {
    solved: withStatus('mastered'),
    'solved with help': withStatus('helped'),
    'partly solved': withStatus('missed').filter(({ last }) => last?.score),
    missed: withStatus('missed').filter(({ last }) => !last?.score),
    'not tried': withStatus('new'),
  };
  return Object.entries(groups)
    .flatMap(([label, { length }]) => (length > 0 ? `${length} ${label}` : []))
    .join(', ');
}

export function dueText(dueAt: number, now: number): string {
  if (dueAt <= now) return 'Due now';
  const hours = Math.ceil((dueAt - now) / HOUR_MS);
  return `Returns in ${hours < 24 ? count(hours, 'hour') : count(Math.round(hours / 24), 'day')}`;
}

/** What is at stake before the first check. */
export function stakesText({ standing, canMaster }: Pick<TaskView, 'standing' | 'canMaster'>): string {
  if (!canMaster) return 'This attempt is for practice. You can master the task 12 hours after help or a failed check.';
  const goal = standing.status === 'mastered' ? 'You have mastered this task. To keep that' : 'To master this task';
  return `${goal}, pass the first check without hints, the solution, Why or a power switch. You may look at the map and the inspector.`;
}

/** What a check's result means for mastery. */
export function verdictText({ isSolved, help, standing, seed, checkCount }: TaskView): string {
  if (!isSolved) return 'Fix what is missing and check again. The task returns in a day with new values.';
  if (standing.last?.seed !== seed) return `A later attempt counts instead: ${statusText(standing).toLowerCase()}.`;
  if (standing.status === 'mastered') return 'Solved on the first check without help. This task is mastered.';
  const how = help === 'feedback' && checkCount === 1 ? 'with changes during the check' : HELP_USED[help];
  return `Solving it ${how} is not mastery yet. It returns in a day with new values.`;
}
