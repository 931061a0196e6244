// The file that `lab pipeline` runs (see docs/reference/pipelines.md), and what the client reports of a run.
import * as z from 'zod';

const name = z.string('needs a name').regex(/^[a-z0-9][a-z0-9.-]*$/, 'is not a valid name');
const commands = z.array(z.string('needs a command as text'), 'needs a list of commands, each after a dash');
const optionalCommands = commands.nullish().transform((list) => list ?? []);

export const pipelineFile = z.strictObject({
  serviceAccount: name,
  namespace: name.default('default'),
  prepare: optionalCommands,
  steps: commands.min(1, 'needs a command'),
  onFailure: optionalCommands,
});
export type Pipeline = z.infer<typeof pipelineFile>;

const outcome = z.strictObject({ passed: z.array(z.string()), failed: z.string().optional() });
export type PipelineOutcome = z.infer<typeof outcome>;

/** The Deployments and Jobs of the pipeline's namespace, by names such as `job/backup`. */
export type PipelineWorkloads = Readonly<Record<string, { readonly version: string; readonly isFinished: boolean }>>;

/** What one command did. The lists name workloads. */
const ranCommand = z.strictObject({
  list: z.enum(['prepare', 'steps', 'onFailure']),
  line: z.string(),
  passed: z.boolean(),
  /** Rolled out or complete when the command began. */
  finished: z.array(z.string()),
  /** Created, or given another spec, while it ran. */
  changed: z.array(z.string()),
  /** It waited for these, and they were finished when it returned. */
  awaited: z.array(z.string()),
});
export type RanCommand = z.infer<typeof ranCommand>;

export const pipelineReport = z.strictObject({
  serviceAccount: name,
  namespace: name,
  /** Each list is absent until it has run. */
  prepare: outcome.optional(),
  steps: outcome.optional(),
  onFailure: outcome.optional(),
  commands: z.array(ranCommand).optional(),
});
export type PipelineReport = z.infer<typeof pipelineReport>;
