// A figure's file, its recording, and what the window gets (see docs/contributing/writing-figures.md).
import * as z from 'zod';
import { NODE_PARTS, type NodeInside } from '../explain/inside-node.ts';
import { chapterSchema, relativePath } from './chapter.ts';
import { scalar, type DrawingSpecs, type Tone } from './drawing.ts';

export const MAX_COMBINATIONS = 12;
const MAX_CHOICES = 3;
const MAX_LINKS = 4;

const duration = z.string().regex(/^(\d+(ms|s|m)|.*\$\{\w+\}.*)$/, 'a number with ms, s or m');
const name = z.string().regex(/^[a-z][a-zA-Z0-9]*$/, 'a word of letters and digits, which CEL can read');
const variable = z.string().regex(/^[A-Z][A-Z0-9_]*$/, 'capitals, digits and underscores');
/** From a client on a worker, unless `pod` is `NAMESPACE/NAME` or `node` names a node or `internet`. */
const request = z.strictObject({
  url: z.string(),
  host: z.string().optional(),
  pod: z.string().optional(),
  node: z.string().optional(),
});
export type FigureRequest = z.infer<typeof request>;

/** Requires exactly one of the keys, so that a mistake is reported on its own field and not as "invalid input". */
const oneOf = <Shape extends z.ZodRawShape>(keys: readonly string[], shape: Shape) =>
  z.preprocess(
    (line) => (typeof line === 'string' ? { command: line } : line),
    z
      .strictObject(shape)
      .refine((line) => keys.filter((key) => key in line).length === 1, `needs exactly one of ${keys.join(', ')}`),
  );

const actions = { command: z.string().optional(), node: z.string().optional(), wait: duration.optional() };

const timeline = z.strictObject({
  lanes: z.array(
    oneOf(['cel', 'http'], {
      label: z.string(),
      cel: z.string().optional(),
      http: request.optional(),
      every: duration.optional(),
    }),
  ),
  /** Between two looks at the cluster. */
  step: duration.optional(),
  play: z.array(oneOf(['command', 'wait', 'mark'], { ...actions, mark: z.string().optional() })).min(1),
});
export type TimelineSpec = z.infer<typeof timeline>;

const line = oneOf(['command', 'wait', 'cel', 'http', 'hops', 'timeline', 'inside'], {
  /** Keeps the result under this name. */
  as: name.optional(),
  ...actions,
  cel: z.string().optional(),
  http: request.optional(),
  times: z.int().min(1).max(200).optional(),
  /** An earlier command, by its first words. */
  hops: z.string().optional(),
  timeline: timeline.optional(),
  inside: z.strictObject({ node: z.string(), part: z.enum(NODE_PARTS) }).optional(),
});
export type FigureLine = z.infer<typeof line>;

const option = z.preprocess(
  (written) => (typeof written === 'object' ? written : { label: written }),
  z.strictObject({ label: scalar, value: scalar.optional(), with: z.record(variable, scalar).default({}) }),
);

export const figureSchema = z.strictObject({
  title: z.string(),
  /** What to try with the choices. */
  try: z.string().optional(),
  cluster: chapterSchema.shape.cluster,
  choices: z
    .record(variable, z.strictObject({ label: z.string(), options: z.array(option).min(2) }))
    .refine((all) => Object.keys(all).length <= MAX_CHOICES, `a figure has ${MAX_CHOICES} choices at most`)
    .default({}),
  files: z.record(relativePath, z.string()).default({}),
  run: z.array(line).default([]),
  draw: z.array(z.record(z.string(), z.unknown())).min(1),
  /** Each is a mark, or several, that get one colour in all texts. */
  links: z
    .array(z.union([scalar.transform((mark) => [mark]), z.array(scalar)]))
    .max(MAX_LINKS)
    .default([]),
  outcomes: z
    .array(
      z.strictObject({
        /** The labels of the options that it is about. Without it, it is about every run of which its claim is true. */
        for: z.record(variable, z.union([scalar.transform((label) => [label]), z.array(scalar)])).optional(),
        claim: z.string().optional(),
        say: z.string(),
      }),
    )
    .default([]),
  /** Where a real cluster would differ. */
  limit: z.string().optional(),
});
export type FigureSpec = z.infer<typeof figureSchema>;

export const recordedCommand = z.strictObject({
  command: z.string(),
  node: z.string().optional(),
  code: z.int(),
  lines: z.array(z.string()),
});
export type RecordedCommand = z.infer<typeof recordedCommand>;

/** Times are milliseconds from its start. */
export const recordedTimeline = z.strictObject({
  ms: z.number().positive(),
  marks: z.array(z.strictObject({ at: z.number(), label: z.string() })),
  lanes: z.array(
    z.strictObject({
      label: z.string(),
      spans: z.array(z.strictObject({ from: z.number(), to: z.number(), text: z.string() })).optional(),
      /** One sign for each request: a full stop if it was answered, otherwise an x. */
      requests: z.strictObject({ every: z.number(), results: z.string() }).optional(),
    }),
  ),
});
export type RecordedTimeline = z.infer<typeof recordedTimeline>;

/** By the names that `as` gives. */
export type Observations = Readonly<Record<string, unknown>>;

export const recordingSchema = z.strictObject({
  /** A digest of everything that was run. */
  runs: z.string(),
  /** By the labels of the chosen options. */
  observed: z.record(z.string(), z.record(z.string(), z.unknown())),
});
export type Recording = z.infer<typeof recordingSchema>;

export interface TextPiece {
  readonly text: string;
  /** The number of the note that it is marked for. */
  readonly note?: number;
  /** The index of its link. */
  readonly link?: number;
}

export interface TextLine {
  /** Empty where lines are left out. */
  readonly pieces: readonly TextPiece[];
  /** The column at which it goes on when it wraps. */
  readonly hang: number;
}

export interface TextDrawing {
  readonly label?: string | undefined;
  /** With its prompt. It is also the first of the lines. */
  readonly command?: string | undefined;
  readonly lines: readonly TextLine[];
  readonly notes: readonly { readonly number: number; readonly say: string }[];
  readonly whole: string;
}

export interface TimelineDrawing extends RecordedTimeline {
  readonly tones: Readonly<Record<string, Tone>>;
}

/** With the names of Pods and nodes, by their address. */
export type RecordedNode = NodeInside & { readonly names: Readonly<Record<string, string>> };

export interface NodeFigure {
  readonly recorded: RecordedNode;
  readonly details: readonly string[];
}

type Drawings = Omit<DrawingSpecs, 'text' | 'timeline' | 'node'> & {
  text: TextDrawing;
  timeline: TimelineDrawing;
  node: NodeFigure;
};
export type Drawing = { [Name in keyof Drawings]: Drawings[Name] & { readonly type: Name } }[keyof Drawings];

/** All text is plain, with `code` and **bold** in sentences. */
export interface FigureView {
  readonly title: string;
  readonly try?: string | undefined;
  readonly limit?: string | undefined;
  readonly isRecorded: boolean;
  readonly choices: readonly { readonly label: string; readonly options: readonly string[] }[];
  /** For each place in the figure, the different drawings that it can show. */
  readonly slots: readonly (readonly Drawing[])[];
  readonly sentences: readonly string[];
  /** Indexes into `slots` and `sentences`, by the chosen options' indexes joined with commas. */
  readonly states: Readonly<Record<string, { readonly drawings: readonly number[]; readonly sentence: number }>>;
}
