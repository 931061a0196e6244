import {
  EXAMS,
  type Attempt,
  type Competency,
  type DomainMastery,
  type ExamId,
  type ExamPractice,
  type Mastery,
  type PracticeOverview,
  type TaskProgress,
  type TaskSummary,
} from '../../contracts/practice/index.ts';
import type { Learner } from '../today/learner.ts';
import { scheduledStanding } from './standing.ts';
import { suggest, type SuggestionContext } from './suggestions.ts';

interface OverviewInput extends Pick<SuggestionContext, 'completedChapters' | 'now'> {
  readonly summaries: readonly TaskSummary[];
  /** Oldest first. */
  readonly attempts: readonly Attempt[];
  readonly learner: () => Learner;
}

function masteryOf({ id, title }: Competency, all: readonly TaskProgress[]): Mastery {
  // A task counts in one domain, as in a mock exam and in the list of tasks.
  const tasks = all.filter(({ domain, competencies }) => domain === id || competencies.includes(id));
  const mastered = tasks.filter(({ status }) => status === 'mastered').length;
  const tried = tasks.filter(({ status }) => status !== 'new').length;
  return { id, title, total: tasks.length, mastered, learning: tried - mastered };
}

function practiceOf(
  exam: ExamId,
  { summaries, attempts, learner, completedChapters, now }: OverviewInput,
): ExamPractice {
  const tasks = summaries
    .filter((task) => task.exam === exam)
    .map((task) => ({ ...task, ...scheduledStanding(task.id, attempts, learner) }));
  const domains = EXAMS[exam].domains.map((domain): DomainMastery => ({
    ...masteryOf(domain, tasks),
    weight: domain.weight,
    competencies: domain.competencies.map((competency) => masteryOf(competency, tasks)),
  }));
  return { tasks, domains, suggestions: suggest({ tasks, domains, completedChapters, now }) };
}

export function overviewOf(input: OverviewInput): PracticeOverview {
  const { summaries, attempts, now } = input;
  return {
    now,
    lastExam: summaries.find(({ id }) => id === attempts.at(-1)?.task)?.exam,
    exams: { cka: practiceOf('cka', input), ckad: practiceOf('ckad', input), cks: practiceOf('cks', input) },
  };
}
