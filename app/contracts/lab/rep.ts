// What the front matter of a rep has beside a task's (see docs/contributing/writing-tasks.md).
import * as z from 'zod';
import { REP_SORTS } from '../practice/skills.ts';
import { id } from './chapter.ts';
import { competency, taskHeaderSchema } from './task.ts';

/** What the map of skills and a round need. It is the same for every seed. */
export const repHeaderSchema = taskHeaderSchema.pick({ id: true, title: true, chapter: true }).extend({
  kind: z.literal('Rep'),
  sort: z.enum(REP_SORTS),
  /** Unlike a task's, of any exams. */
  competencies: z.array(competency).min(1),
  skill: z.strictObject({
    /** Completes "I can". */
    name: z.string().min(1),
    /** It is the main idea of its chapter, which placement asks for. */
    main: z.boolean().optional(),
    /** A second skill of the chapter, which placement asks for too if `main` alone says too little. */
    confirmedBy: id.optional(),
    /** The steps or drills of the chapter that teach it. */
    steps: z.array(id).min(1),
    /** A heading of the chapter. Without it, the text before the first heading teaches the skill. */
    section: z.string().optional(),
    needs: z.array(id).default([]),
  }),
});

/** Read once the variables are filled in. */
export const repBodySchema = z.object({
  /** The words of the solution that fading help leaves out. Default: subcommands and the names of long flags. */
  blanks: z
    .array(z.union([z.string().min(1), z.number().transform(String)]))
    .min(1)
    .optional(),
  /** Of a prediction: a CEL expression that `solve` makes true, which proves the answer. */
  outcome: z.string().optional(),
});
