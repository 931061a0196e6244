// Finds what has no room in a lesson that is 360 pixels wide. The `chromium` suite measures the same in a browser.
import type { Box } from '../../contracts/lab/drawing.ts';
import type { Drawing, FigureView } from '../../contracts/lab/figure.ts';

/** Inside a figure's border, in characters of its code font. Its other font is narrower. */
const WIDTH = 48;
/** A table whose last column begins further right is no table any more once it wraps. */
const LAST_COLUMN = 34;
const TIMELINE_WIDTH = 52;

function* tooLong(texts: readonly (string | undefined)[], room: number): Generator<string> {
  for (const word of texts.flatMap((text) => text?.replaceAll(/[`*]/g, '').split(/\s+/) ?? []))
    if (word.length > room) yield `"${word}" would be broken after ${Math.floor(room)} characters; shorten it`;
}

function* boxProblems(box: Box, room: number): Generator<string> {
  yield* tooLong([box.label, box.text, box.via, ...box.detail], room - 2);
  for (const inner of box.inside ?? []) yield* boxProblems(inner, (room - 2) / box.inside!.length);
  for (const lower of box.below ?? []) yield* boxProblems(lower, room / box.below!.length);
}

function* drawingProblems(drawing: Drawing): Generator<string> {
  if (drawing.type === 'boxes') yield* boxProblems(drawing, WIDTH);
  if (drawing.type === 'match') {
    const texts = drawing.items.flatMap(({ label, state, detail }) => [label, state, ...detail]);
    yield* tooLong(texts, (WIDTH + 4) / drawing.items.length);
  }
  if (drawing.type === 'grid') {
    const { corner, columns, rows, words } = drawing;
    const cells = rows.flatMap((row) => row.cells).map((cell) => (typeof cell === 'string' ? cell : cell.text));
    const written = cells.map((text) => (Object.hasOwn(words, text) ? words[text] : text));
    yield* tooLong(
      [corner, ...columns, ...rows.map(({ label }) => label), ...written],
      WIDTH / (columns.length + 1) + 1,
    );
  }
  if (drawing.type === 'bars') {
    for (const { label, parts, limit } of drawing.rows) {
      const total = parts.reduce((sum, { value }) => sum + value, 0);
      // Rounded, because 0.1 + 0.2 must fit in 0.3.
      const reach = Number(Math.max(total, limit?.value ?? 0).toPrecision(12));
      if (reach > drawing.max) yield `the bar "${label}" reaches ${reach}, but "max" is ${drawing.max}; raise it`;
    }
  }
  if (drawing.type === 'timeline') {
    for (const [index, { at, label }] of drawing.marks.entries()) {
      const before = drawing.marks[index - 1];
      const room = before && ((at - before.at) / drawing.ms) * TIMELINE_WIDTH;
      if (before && room! < (before.label.length + label.length) / 2 + 1)
        yield `the marks "${before.label}" and "${label}" overlap; shorten them, or leave one out`;
    }
  }
  if (drawing.type === 'text') {
    for (const line of drawing.lines.map(({ pieces }) => pieces.map(({ text }) => text).join(''))) {
      if (line.length > WIDTH && /\S {2,}\S/.test(line.slice(LAST_COLUMN - 3)))
        yield `this row would wrap across its columns; use "columns" or "squeeze": ${line}`;
    }
  }
}

export const fitProblems = ({ slots }: FigureView): string[] => [
  ...new Set(slots.flat().flatMap((drawing) => [...drawingProblems(drawing)])),
];
