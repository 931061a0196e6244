import { keyName, manifestsOf, parseDocuments, positionAt } from '../../contracts/manifest/manifest.ts';
import { findProblems } from '../../contracts/manifest/problems.ts';
import type { SchemaSource } from '../../contracts/manifest/schema.ts';
import { listOf } from './wording.ts';

export interface IndentationAdvice {
  /** Undefined when repairs of different lines are equally good. */
  readonly offset: number | undefined;
  readonly message: string;
}

/** A line that is neither blank nor a comment. */
interface Row {
  readonly offset: number;
  readonly indent: number;
  readonly text: string;
}

/** Moves `count` rows, from the one at `index`, by `shift` columns. */
interface Move {
  readonly index: number;
  readonly count: number;
  readonly shift: number;
}

/** How many rows before and after the reported error are tried. */
const REACH = 40;
/** Parsing is the slow part, so only the tidiest layouts are parsed. */
const MAX_PARSED = 60;
const OPENS_BLOCK = /(?::|^-)\s*(?:\s#.*)?$/;
const OPENS_TEXT = /(?:: |^- )\s*[|>][+-]?\s*$/;

const dashWidth = ({ text }: Row): number => /^(?:- +)*/.exec(text)![0].length;
const keyColumn = (row: Row): number => row.indent + dashWidth(row);
const nameOf = ({ text }: Row): string => `"${/^(?:- +)?[\w./-]+(?=:(?: |$))/.exec(text)?.[0] ?? text.trim()}"`;

/**
 * A parser notices wrong indentation only at a later line. This finds the line itself: the one that, once moved,
 * gives a document that parses and fits its schema.
 */
export async function indentationAdvice(text: string, schemas: SchemaSource): Promise<IndentationAdvice | undefined> {
  const problem = (await findProblems(text, schemas)).find(({ severity }) => severity === 'error');
  if (!problem) return undefined;
  const rows = rowsAround(text, problem.from);
  const parses = parseDocuments(render(rows)).every(({ errors }) => errors.length === 0);
  const reported = rows.findLastIndex(({ offset }) => offset <= problem.from);
  const step = usualStep(rows);
  // A document that parses is not repaired by emptying one of its keys.
  const before = parses ? odditiesOf(rows, step) : Infinity;
  const layouts = movesOf(rows, step, reported)
    .map((move) => ({ move, oddities: odditiesOf(moved(rows, move), step) }))
    .filter(({ oddities }) => oddities < Infinity && oddities <= before)
    .sort((a, b) => a.oddities - b.oddities || Math.abs(a.move.index - reported) - Math.abs(b.move.index - reported));
  const repairs: { move: Move; cost: number }[] = [];
  for (const { move, oddities } of layouts.slice(0, MAX_PARSED)) {
    const after = moved(rows, move);
    const gaps = await gapsOf(render(after), schemas);
    if (gaps === Infinity || (parses && !(await isPlaceCertain(rows, move, schemas)))) continue;
    repairs.push({ move, cost: gaps * 10_000 + oddities * 100 + move.count });
  }
  const least = Math.min(...repairs.map(({ cost }) => cost));
  const best = repairs.filter(({ cost }) => cost === least).map(({ move }) => move);
  return best.length > 0 ? describe(rows, best) : undefined;
}

/** The rows of the document that contains the offset. */
function rowsAround(text: string, offset: number): Row[] {
  let rows: Row[] = [];
  for (const { 1: spaces = '', 2: content = '', index } of text.matchAll(/^( *)([^\s#].*)/gm)) {
    if (!content.startsWith('---')) rows.push({ offset: index, indent: spaces.length, text: content });
    else if (index < offset) rows = [];
    else break;
  }
  return rows;
}

const render = (rows: readonly Row[]): string =>
  rows.map(({ indent, text }) => `${' '.repeat(indent)}${text}\n`).join('');

const moved = (rows: readonly Row[], { index, count, shift }: Move): Row[] =>
  rows.map((row, at) => (at >= index && at < index + count ? { ...row, indent: row.indent + shift } : row));

/** Two spaces, unless most of the document uses four. */
function usualStep(rows: readonly Row[]): number {
  const steps = rows.slice(1).map((row, above) => row.indent - keyColumn(rows[above]!));
  const uses = (step: number): number => steps.filter((one) => one === step).length;
  return uses(4) > uses(2) + 1 ? 4 : 2;
}

/** Each row alone, with its children, and with its later siblings, to each column that the document suggests. */
function movesOf(rows: readonly Row[], step: number, reported: number): Move[] {
  const columns = new Set([0, ...rows.flatMap((row) => [row.indent, keyColumn(row), keyColumn(row) + step])]);
  return rows.flatMap(({ indent }, index) => {
    if (Math.abs(index - reported) > REACH) return [];
    const countWhile = (least: number): number => {
      const end = rows.findIndex((row, at) => at > index && row.indent < least);
      return (end < 0 ? rows.length : end) - index;
    };
    return [...new Set([1, countWhile(indent + 1), countWhile(indent)])].flatMap((count) =>
      [...columns].filter((column) => column !== indent).map((column) => ({ index, count, shift: column - indent })),
    );
  });
}

/** Counts unusual steps and keys with nothing under them. Infinity if the columns cannot be YAML. */
function odditiesOf(rows: readonly Row[], step: number): number {
  let columns: number[] = [];
  let above: Row | undefined;
  let oddities = rows[0]?.indent ? 1 : 0;
  for (const row of rows) {
    if (above) {
      if (OPENS_TEXT.test(above.text) && row.indent > above.indent && row.indent >= keyColumn(above)) continue;
      const depth = row.indent - keyColumn(above);
      const opens = OPENS_BLOCK.test(above.text);
      if (depth > 0 ? !opens : !columns.includes(row.indent)) return Infinity;
      if (opens && depth !== step && !(row.text.startsWith('-') && (depth === 0 || depth === 2))) oddities++;
    }
    columns = [...columns.filter((column) => column < row.indent), row.indent, keyColumn(row)];
    above = row;
  }
  return oddities;
}

/** Counts the required fields that are missing. Infinity if the text has an error. */
async function gapsOf(text: string, schemas: SchemaSource): Promise<number> {
  const problems = await findProblems(text, schemas);
  if (problems.some(({ severity }) => severity === 'error')) return Infinity;
  const manifests = parseDocuments(text).flatMap(manifestsOf);
  // Without these there is no schema, and so no error either.
  if (manifests.length === 0 || !manifests.every((one) => one.has('apiVersion') && one.has('kind'))) return Infinity;
  return problems.length + manifests.filter((one) => !one.hasIn(['metadata', 'name'])).length;
}

/** Any misspelled field would pass as one more label. So the new place must declare the key, or have been empty. */
async function isPlaceCertain(rows: readonly Row[], move: Move, schemas: SchemaSource): Promise<boolean> {
  const after = moved(rows, move);
  const [above, row] = [after[move.index - 1], after[move.index]!];
  if (above && OPENS_BLOCK.test(above.text) && row.indent > above.indent) return true;
  const offset = render(after.slice(0, move.index)).length + keyColumn(row);
  const position = await positionAt(render(after), offset, schemas);
  return position?.mapSchema?.fieldNames.includes(keyName(position.key)) ?? false;
}

function describe(rows: readonly Row[], best: readonly Move[]): IndentationAdvice {
  const { index, count, shift } = best[0]!;
  const row = rows[index]!;
  const rule = 'Fields of one object start in the same column.';
  if (best.some((move) => move.index !== index)) {
    const names = new Set(best.map((move) => nameOf(rows[move.index]!)));
    return { offset: undefined, message: `Check the indentation of ${listOf([...names])}. ${rule}` };
  }
  if (best.length > 1) return { offset: row.offset, message: `Fix the indentation of ${nameOf(row)}. ${rule}` };
  const what = nameOf(row) + (count === 1 ? '' : ` and the next ${count === 2 ? 'line' : `${count - 1} lines`}`);
  const size = Math.abs(shift);
  const spaces = size === 1 ? 'space' : 'spaces';
  const action =
    shift > 0
      ? `Indent ${what} by ${size} ${row.indent > 0 ? 'more ' : ''}${spaces}`
      : `Remove ${size} ${spaces} before ${what}`;
  return { offset: row.offset, message: `${action}${placeOf(moved(rows, best[0]!), index)}.` };
}

/** Names the row's sibling, or else its parent. */
function placeOf(rows: readonly Row[], index: number): string {
  const row = rows[index]!;
  const outer = rows.slice(0, index).findLast(({ indent }) => indent <= row.indent);
  if (!outer) return '';
  const isSibling = row.text.startsWith('-')
    ? outer.text.startsWith('-') && outer.indent === row.indent
    : keyColumn(outer) === row.indent;
  if (!isSibling) return `, so that it is inside ${nameOf(outer)}`;
  return `, so that it lines up with ${row.text.startsWith('-') ? nameOf(outer) : nameOf(outer).replace(/- +/, '')}`;
}
