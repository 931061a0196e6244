import * as z from 'zod';
import { OrreryError } from '../../base/errors/index.ts';
import { JsonFile } from '../../base/files/json-file.ts';
import { HELP_LEVELS, type TaskResult } from '../../contracts/practice/index.ts';
import { storedResult } from '../tasks/stored-result.ts';

const resultShape = z.object({ score: z.number(), checks: z.array(z.object({ id: z.string(), name: z.string() })) });

const sessionSchema = z.object({
  version: z.literal(1),
  seed: z.number().int(),
  /** The task's file as it was when the cluster was set up. */
  source: z.string(),
  examConditions: z.boolean().default(false),
  help: z.enum(HELP_LEVELS).default('none'),
  hintsShown: z.number().int().default(0),
  isSolutionShown: z.boolean().default(false),
  answer: z.union([z.string(), z.array(z.string()).readonly()]).optional(),
  checkCount: z.number().int().default(0),
  result: z
    .custom<TaskResult>((value) => resultShape.safeParse(value).success)
    .transform(storedResult)
    .optional(),
});
export type SavedSession = z.infer<typeof sessionSchema>;

export const newSession = (source: string, seed: number, examConditions = false): SavedSession =>
  sessionSchema.parse({ version: 1, seed, source, examConditions });

function sessionFile(file: string): JsonFile<SavedSession> {
  return new JsonFile(file, { version: 1, parse: (value) => sessionSchema.safeParse(value).data, backup: 'identical' });
}

/** Undefined: there is none. @throws when neither the file nor its copy can be read */
export function readSession(file: string): SavedSession | undefined {
  const { values, damaged, locked } = sessionFile(file).load();
  if (values[0] || (damaged.length === 0 && !locked)) return values[0];
  throw new OrreryError(
    'task-damaged',
    'The saved attempt at this task is damaged or from a newer version of Orrery.',
    {
      remedy: 'Reset the task to start a new attempt. Your results are kept.',
    },
  );
}

/** Undefined: there is no readable attempt. */
export function storedConditions(file: string): boolean | undefined {
  return sessionFile(file).load().values[0]?.examConditions;
}

export function writeSession(file: string, session: SavedSession): void {
  sessionFile(file).save(session);
}
