// Finished mock exams in a progress export. Clusters, files and the text of the tasks do not travel.
import * as z from 'zod';
import { OrreryError } from '../../base/errors/index.ts';
import { attemptSchema, type Attempt } from './attempt.ts';

/** The window renders this as HTML, and the file can come from anywhere. */
const inlineHtml = z.string().transform((html) => html.replaceAll(/<(?!\/?(?:code|em|strong)>)/g, '&lt;'));

const checkSchema = z.object({
  id: z.string(),
  name: inlineHtml,
  role: z.enum(['goal', 'answer', 'constraint']),
  state: z.enum(['passing', 'failing', 'unknown']),
  points: z.number(),
  deduction: z.number().exactOptional(),
  message: inlineHtml.exactOptional(),
  hint: inlineHtml.exactOptional(),
  expected: z.string().exactOptional(),
  observed: z.string().exactOptional(),
});
const resultSchema = z.object({
  score: z.number().min(0).max(1),
  points: z.number(),
  maxPoints: z.number(),
  checks: z.array(checkSchema),
  leftBehind: z.array(z.string()).exactOptional(),
});
const taskSchema = attemptSchema.shape.tasks.element.extend({ result: resultSchema.optional() });
const examSchema = attemptSchema.extend({ state: z.literal('finished'), tasks: z.array(taskSchema).min(1).max(99) });

/** The `exams` field of a progress export. Older exports have none. */
export function importedExams(exported: unknown = []): Attempt[] {
  const { data } = z.array(examSchema).safeParse(exported);
  if (!data) {
    throw new OrreryError(
      'progress-invalid',
      'The mock exams in this file are damaged or from a newer version of Orrery. Nothing was imported.',
    );
  }
  return data.map((attempt) => ({
    ...attempt,
    isImported: true,
    isResultSeen: true,
    hasClusters: false,
    tasks: attempt.tasks.map((task) => ({ ...task, isReviewed: false })),
  }));
}
