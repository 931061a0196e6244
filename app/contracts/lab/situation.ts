// The files of What if (see docs/contributing/writing-tasks.md).
import * as z from 'zod';
import { PLAYGROUND_ADDONS } from '../ipc/workspaces.ts';
import { action, duration, id, stepFocus } from './chapter.ts';

const value = z.union([z.string().min(1), z.number().transform(String)]);
const output = z.strictObject({ of: z.string(), pattern: z.string() });

const observation = z.union(
  [
    /** Whether this line of `play` succeeded. */
    z.strictObject({ success: z.string() }),
    /** What the pattern's group matches in a command's output. */
    z.strictObject({ text: output }),
    /** How often the pattern matches there. */
    z.strictObject({ count: output }),
    /** How many containers of this workload the nodes' runtimes list as running. */
    z.strictObject({ containers: z.string() }),
    /** `to` is a host, with `{{CEL}}` read before the play. `from` is a node, `NAMESPACE/POD` or `internet`. */
    z.strictObject({ visitors: z.strictObject({ to: z.string().optional(), from: z.string().optional() }) }),
  ],
  'needs one of success, text, count, containers and visitors',
);
export type Observation = z.infer<typeof observation>;

const playedLine = z.union([z.string(), z.strictObject({ wait: duration })]);
export type PlayedLine = z.infer<typeof playedLine>;

const outcome = z.strictObject({
  label: z.string(),
  ask: z.string(),
  observe: observation,
  /** `success` and `visitors` bring their own. */
  options: z.array(value).min(2).optional(),
  /** What the explanation takes the outcome to be. A prediction is never compared with it. */
  is: value,
});

export const situationSchema = z.strictObject({
  apiVersion: z.literal('lab/v1alpha1'),
  kind: z.literal('Situation'),
  id,
  title: z.string(),
  /** Chapters. */
  needs: z.array(id).min(1),
  addons: z.array(z.enum(PLAYGROUND_ADDONS)).default(['dns']),
  /** One sentence: why kind cannot play it. */
  whyNotCompared: z.string().optional(),
  setup: z.array(action),
  play: z.array(playedLine).min(1),
  outcomes: z.array(outcome).min(2).max(3),
  explanation: z.string(),
  /** CEL for what else the explanation says about the objects. */
  claim: z.string().optional(),
  /** Where the chain stopped. */
  shows: stepFocus.pick({ subject: true, inside: true }).extend({
    /** A number under each Pod. The first group names the Pod. The second adds its number, or 1 for other text. */
    counts: output.extend({ noun: z.string() }).optional(),
  }),
  repair: z.array(playedLine).default([]),
});
export type SituationSpec = z.infer<typeof situationSchema>;

export const pairsSchema = z.array(
  z.strictObject({ id, name: z.string(), chapter: id, section: z.string(), situations: z.tuple([id, id]) }),
);

export const situationRecordingSchema = z.strictObject({
  cluster: z.enum(['kind', 'sim']),
  kubernetes: z.string(),
  /** Of what was played and observed, without the wording. */
  fingerprint: z.string(),
  observed: z.array(z.strictObject({ value: z.string(), command: z.string().optional(), output: z.string() })),
});
export type SituationRecording = z.infer<typeof situationRecordingSchema>;
