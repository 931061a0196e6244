// How large a figure may be, so that no chapter stalls the window. The course's own figures are far smaller.
import type { Drawing, FigureSpec } from '../../contracts/lab/figure.ts';
import type { Issue } from '../loader/front-matter.ts';

export const MAX_FILE_KIB = 64;
const MAX_DRAWINGS = 12;
const MAX_ITEMS = 200;
const MAX_CHARACTERS = 2_000;

function* excesses(value: unknown, at: Issue['path']): Generator<Issue> {
  if (typeof value === 'string' && value.length > MAX_CHARACTERS) {
    yield { path: at, message: `${value.length} characters are more than ${MAX_CHARACTERS}; shorten it` };
  } else if (Array.isArray(value) && value.length > MAX_ITEMS) {
    yield { path: at, message: `${value.length} items are more than ${MAX_ITEMS}; show fewer` };
  } else if (typeof value === 'object' && value !== null) {
    for (const [key, inner] of Object.entries(value)) yield* excesses(inner, [...at, key]);
  }
}

/** What is only run, such as a manifest, may be longer. */
export function* writtenSizeIssues({ title, try: toTry, limit, draw, outcomes }: FigureSpec): Generator<Issue> {
  if (draw.length > MAX_DRAWINGS)
    yield { path: ['draw'], message: `${draw.length} drawings are more than ${MAX_DRAWINGS}; make two figures` };
  yield* excesses({ title, try: toTry, limit, draw, outcomes }, []);
}

/** A recording can make a drawing larger than what the author wrote. A whole text is shown only on request. */
export const drawnSizeIssues = (drawing: Drawing, slot: number): Issue[] => [
  ...excesses({ ...drawing, whole: undefined }, ['draw', slot, drawing.type]),
];
