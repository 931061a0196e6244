// What a figure can draw. An author writes these with holes, and they are checked once the holes are filled.
import * as z from 'zod';
import { architecture, outage } from './architecture.ts';

/** States, then the components' hues. */
const TONES = [
  ...['accent', 'good', 'warn', 'bad', 'quiet'],
  ...['apiserver', 'etcd', 'scheduler', 'controller', 'cloud', 'kubelet', 'proxy', 'runtime'],
] as const;
const tone = z.enum(TONES);
export type Tone = z.infer<typeof tone>;

/** YAML and CEL both give numbers and truth values where text is meant. */
export const scalar = z.union([z.string(), z.number(), z.boolean()]).transform(String);
const amount = z.coerce.number().nonnegative();
/** The colour of each word that is drawn. */
const tones = z.record(z.string(), tone).default({});
/** False leaves the item out of this outcome. */
const shown = z.boolean().default(true);
const label = scalar;
/** Set in the code font, a line each. */
const detail = z.union([scalar.transform((line) => (line ? [line] : [])), z.array(scalar)]).default([]);

const shownOnly = <Item extends { shown: boolean }>(items: Item[]): Item[] => items.filter((item) => item.shown);

const text = z.strictObject({
  /** An observed command, or one of the figure's files. */
  of: z.string(),
  label: label.optional(),
  keep: z.array(scalar).optional(),
  columns: z.array(z.string()).min(1).optional(),
  squeeze: z.boolean().default(false),
  notes: z.array(z.strictObject({ mark: scalar, say: z.string() })).default([]),
});

const match = z.strictObject({
  label,
  detail,
  items: z
    .array(
      z.strictObject({
        shape: z.enum(['pod', 'node', 'volume', 'object']).default('pod'),
        label: label.optional(),
        detail,
        matches: z.boolean(),
        /** A word for its state. */
        state: scalar.default(''),
        shown,
      }),
    )
    .transform(shownOnly)
    .refine((items) => items.length <= 5, 'five items at most fit side by side'),
  tones,
});

const cell = z.union([
  scalar,
  z.strictObject({ pods: z.int().min(0).max(12), tone: tone.default('accent'), text: scalar.default('') }),
]);

const grid = z
  .strictObject({
    corner: label.default(''),
    columns: z.array(label).min(1).max(4),
    rows: z.array(z.strictObject({ label, cells: z.array(cell), shown })).transform(shownOnly),
    /** What to write for a value, such as `true: gets in`. */
    words: z.record(z.string(), z.string()).default({}),
    tones,
  })
  .refine(({ columns, rows }) => rows.every(({ cells }) => cells.length === columns.length), {
    path: ['rows'],
    message: 'each row needs one cell for each column',
  });

const timeline = z.strictObject({ of: z.string(), tones });

const node = z.strictObject({ of: z.string(), details: z.array(z.string()).default([]) });

const bars = z.strictObject({
  unit: z.string().default(''),
  /** The value of the full width. */
  max: amount.positive(),
  rows: z
    .array(
      z.strictObject({
        label,
        parts: z.array(z.strictObject({ label, value: amount, tone: tone.default('accent') })),
        /** A line across the bar. */
        limit: z.strictObject({ label, value: amount }).optional(),
        shown,
      }),
    )
    .transform(shownOnly),
});

const path = z.strictObject({
  stops: z
    .array(
      z.strictObject({
        label,
        detail,
        /** What leads here from the stop before. */
        via: scalar.default(''),
        tone: tone.default('quiet'),
        /** If not empty, the way ends here for this reason. */
        fails: scalar.default(''),
        shown,
      }),
    )
    .min(2)
    .transform(shownOnly),
});

const face = z.strictObject({
  label,
  detail,
  text: scalar.default(''),
  /** On the line from the box above. */
  via: scalar.default(''),
  tone: tone.default('quiet'),
});

export interface Box extends z.infer<typeof face> {
  readonly inside?: readonly Box[] | undefined;
  readonly below?: readonly Box[] | undefined;
}

const box: z.ZodType<Box> = z.lazy(() =>
  face.extend({ inside: z.array(box).max(4).optional(), below: z.array(box).max(3).optional() }),
);

export const drawingSchemas = { text, match, grid, timeline, bars, path, boxes: box, outage, node, architecture };
export type DrawingName = keyof typeof drawingSchemas;
export type DrawingSpecs = { [Name in DrawingName]: z.infer<(typeof drawingSchemas)[Name]> };
