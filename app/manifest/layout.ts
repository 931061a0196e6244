import type { KindName } from '../contracts/ipc/schemas.ts';

/** A line of YAML that is neither blank nor a comment. */
export interface Row {
  readonly offset: number;
  readonly indent: number;
  readonly text: string;
}

/** Moves `count` rows, from the one at `index`, by `shift` columns. */
export interface Move {
  readonly index: number;
  readonly count: number;
  readonly shift: number;
  /** The row also gains or loses the dash of a list item. */
  readonly dash?: 'add' | 'remove';
}

/** How many rows before and after the reported error are tried. */
const REACH = 40;
export const OPENS_BLOCK = /(?::|^-)\s*(?:\s#.*)?$/;
const OPENS_TEXT = /(?:: |^- )\s*[|>][+-]?\s*$/;
export const KEY = /^(?:- +)?[\w./-]+(?=:(?: |$))/;

const dashWidth = ({ text }: Row): number => /^(?:- +)*/.exec(text)![0].length;
export const keyColumn = (row: Row): number => row.indent + dashWidth(row);

/** The rows of the document that contains the offset. */
export function rowsAround(text: string, offset: number): Row[] {
  let rows: Row[] = [];
  for (const { 1: spaces = '', 2: content = '', index } of text.matchAll(/^( *)([^\s#].*)/gm)) {
    if (!content.startsWith('---')) rows.push({ offset: index, indent: spaces.length, text: content });
    else if (index < offset) rows = [];
    else break;
  }
  return rows;
}

export const render = (rows: readonly Row[]): string =>
  rows.map(({ indent, text }) => `${' '.repeat(indent)}${text}\n`).join('');

export function moved(rows: readonly Row[], { index, count, shift, dash }: Move): Row[] {
  return rows.map((row, at) => {
    if (at < index || at >= index + count) return row;
    const text = dash === 'add' ? `- ${row.text}` : dash === 'remove' ? row.text.slice(dashWidth(row)) : row.text;
    return { ...row, indent: row.indent + shift, text };
  });
}

/** The indexes of the rows that a row is nested in, by their columns. The outermost is first. */
export function ancestorsOf(rows: readonly Row[], index: number): number[] {
  const column = keyColumn(rows[index]!);
  const parent = rows.slice(0, index).findLastIndex((row) => keyColumn(row) < column);
  return parent < 0 ? [] : [...ancestorsOf(rows, parent), parent];
}

export const keyOf = ({ text }: Row): string => KEY.exec(text)?.[0].replace(/^- +/, '') ?? '';

/** The keys from the top level down to a row. */
export const pathOf = (rows: readonly Row[], index: number): string[] =>
  [...ancestorsOf(rows, index), index].map((at) => keyOf(rows[at]!));

/** Read from the rows, because the text may not parse. */
export function kindIn(rows: readonly Row[]): KindName {
  const top = (key: string): string =>
    rows
      .find((row) => row.indent === 0 && keyOf(row) === key)
      ?.text.split(/:\s*/)[1]
      ?.trim() ?? '';
  return { apiVersion: top('apiVersion'), kind: top('kind') };
}

/** Two spaces, unless most of the document uses four. */
export function usualStep(rows: readonly Row[]): number {
  const steps = rows.slice(1).map((row, above) => row.indent - keyColumn(rows[above]!));
  const uses = (step: number): number => steps.filter((one) => one === step).length;
  return uses(4) > uses(2) + 1 ? 4 : 2;
}

/** Each row alone, with its children, and with its later siblings, to each column that the document suggests. */
export function movesOf(rows: readonly Row[], step: number, reported: number): Move[] {
  const columns = new Set([0, ...rows.flatMap((row) => [row.indent, keyColumn(row), keyColumn(row) + step])]);
  return rows.flatMap((row, index) => {
    const { indent } = row;
    if (Math.abs(index - reported) > REACH) return [];
    const countWhile = (least: number): number => {
      const end = rows.findIndex((other, at) => at > index && other.indent < least);
      return (end < 0 ? rows.length : end) - index;
    };
    // A block pasted too far left takes the fields after it for its own, so it may end before any of them.
    const withChildren = countWhile(indent + 1);
    const childEnds = rows
      .slice(index + 2, index + withChildren)
      .flatMap((other, at) => (other.indent <= rows[index + 1]!.indent ? at + 2 : []));
    const shifts = [...new Set([1, ...childEnds, withChildren, countWhile(indent)])].flatMap((count) =>
      [...columns].filter((column) => column !== indent).map((column) => ({ index, count, shift: column - indent })),
    );
    return [...shifts, ...dashMovesOf(row, index)];
  });
}

/** A dash either takes the place of indentation, or pushes the key aside. */
function dashMovesOf(row: Row, index: number): Move[] {
  if (!KEY.test(row.text)) return [];
  const width = dashWidth(row);
  const dash = width > 0 ? 'remove' : 'add';
  return [0, width || -2].filter((shift) => row.indent + shift >= 0).map((shift) => ({ index, count: 1, shift, dash }));
}

export interface Tidiness {
  /** How many rows, from the top, have columns that can be YAML. */
  readonly validRows: number;
  /** Unusual steps and keys with nothing under them, in those rows. */
  readonly oddities: number;
}

export function tidinessOf(rows: readonly Row[], step: number): Tidiness {
  let columns: number[] = [];
  let above: Row | undefined;
  let oddities = rows[0]?.indent ? 1 : 0;
  for (const [index, row] of rows.entries()) {
    if (above) {
      if (OPENS_TEXT.test(above.text) && row.indent > above.indent && row.indent >= keyColumn(above)) continue;
      const depth = row.indent - keyColumn(above);
      const opens = OPENS_BLOCK.test(above.text);
      if (depth > 0 ? !opens : !columns.includes(row.indent)) return { validRows: index, oddities };
      if (opens && depth !== step && !(row.text.startsWith('-') && (depth === 0 || depth === 2))) oddities++;
    }
    columns = [...columns.filter((column) => column < row.indent), row.indent, keyColumn(row)];
    above = row;
  }
  return { validRows: rows.length, oddities };
}
