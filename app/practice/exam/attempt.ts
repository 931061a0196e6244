import * as z from 'zod';
import { examAnswer, examId } from '../../contracts/ipc/exam-validators.ts';
import { ATTEMPT_ID, ATTEMPT_STATES, type AttemptView } from '../../contracts/ipc/exams.ts';
import type { TaskResult } from '../../contracts/practice/index.ts';
import { storedResult } from '../tasks/stored-result.ts';
import { scoreExam } from './score.ts';

export const ATTEMPT_VERSION = 1;

const resultShape = z.object({ score: z.number().min(0).max(1), checks: z.array(z.object({})) });

const taskSchema = z.object({
  id: z.string(),
  seed: z.number(),
  title: z.string(),
  domain: z.string(),
  chapter: z.string(),
  minutes: z.number(),
  weight: z.number().min(0),
  /** When the learner last entered or left the task during the exam. Absent: never opened. */
  visitedAt: z.number().optional(),
  spentMs: z.number().default(0),
  isFlagged: z.boolean().default(false),
  answer: examAnswer.optional(),
  /** Counted before grading begins, because a process that crashes cannot report it. */
  gradingRuns: z.number().default(0),
  /** The launch of the app in which the last of those runs began. */
  gradingIn: z.string().optional(),
  result: z
    .custom<TaskResult>((value) => resultShape.safeParse(value).success)
    .transform(storedResult)
    .optional(),
  problem: z.string().optional(),
  /** Its cluster was opened after the exam, so it no longer proves anything. */
  isReviewed: z.boolean().default(false),
});

export const attemptSchema = z.object({
  version: z.literal(ATTEMPT_VERSION),
  id: z.string().regex(ATTEMPT_ID),
  exam: examId,
  seed: z.number(),
  /** False, as in earlier versions: the candidate works in the computer's own shell. */
  examConditions: z.boolean().default(false),
  state: z.enum(ATTEMPT_STATES),
  startedAt: z.number(),
  deadline: z.number(),
  endedAt: z.number().optional(),
  current: z.number().int().min(1).default(1),
  isResultSeen: z.boolean().default(false),
  hasClusters: z.boolean().default(true),
  /** It was taken on another computer. */
  isImported: z.boolean().default(false),
  tasks: z.array(taskSchema).min(1),
});

export type Attempt = Readonly<z.infer<typeof attemptSchema>>;
export type AttemptTask = Readonly<z.infer<typeof taskSchema>>;

export const needsGrading = ({ visitedAt, result, problem }: AttemptTask): boolean =>
  visitedAt !== undefined && !result && problem === undefined;

export const canRegrade = ({ state, hasClusters }: Attempt, task: AttemptTask): boolean =>
  state === 'finished' && hasClusters && task.problem !== undefined && !task.isReviewed;

export function attemptView(attempt: Attempt): AttemptView {
  const { id, exam, state, startedAt, deadline, endedAt, current, isResultSeen, hasClusters } = attempt;
  const isFinished = state === 'finished';
  const tasks = attempt.tasks.map((task, index) => ({
    number: index + 1,
    title: task.title,
    domain: task.domain,
    id: task.id,
    chapter: task.chapter,
    minutes: task.minutes,
    weight: task.weight,
    isVisited: task.visitedAt !== undefined,
    isFlagged: task.isFlagged,
    isGraded: state !== 'running' && !needsGrading(task),
    spentMs: task.spentMs,
    answer: task.answer,
    score: isFinished ? (task.result?.score ?? 0) : undefined,
    hasBrokenRule: task.result?.checks.some(
      (check) => check.role === 'constraint' && check.state === 'failing' && !check.deduction,
    ),
    problem: task.problem,
  }));
  return {
    id,
    exam,
    state,
    startedAt,
    deadline,
    endedAt,
    current,
    isResultSeen,
    hasClusters,
    tasks,
    score: isFinished ? scoreExam(attempt.exam, tasks) : undefined,
    canRegrade: attempt.tasks.some((task) => canRegrade(attempt, task)),
  };
}
