import {
  ancestorsOf,
  KEY,
  keyColumn,
  kindIn,
  pathOf,
  moved,
  movesOf,
  OPENS_BLOCK,
  render,
  rowsAround,
  tidinessOf,
  usualStep,
} from './layout.ts';
import type { Move, Row } from './layout.ts';
import { keyName, manifestsOf, parseDocuments, positionAt } from './manifest.ts';
import { findProblems, type Problem } from './problems.ts';
import { Schema, type SchemaSource } from './schema.ts';

export interface IndentationAdvice {
  /** The repair leaves no error, so no other explanation is needed. */
  readonly isComplete: boolean;
  /** Undefined when repairs of different lines are equally good. */
  readonly offset: number | undefined;
  readonly message: string;
}

/** Parsing is the slow part, so only the tidiest layouts are parsed. */
const MAX_PARSED = 60;
/** What counts against a repair. Each outweighs all that follow it. */
const COST = { error: 1_000_000, gap: 10_000, oddity: 100, dash: 50, row: 1 };

const nameOf = ({ text }: Row): string => `"${KEY.exec(text)?.[0] ?? text.trim()}"`;
const isYaml = (rows: readonly Row[]): boolean =>
  parseDocuments(render(rows)).every(({ errors }) => errors.length === 0);

/**
 * A parser notices wrong indentation only at a later line. This finds the line itself: the one that, once moved,
 * gives a document that parses and fits its schema.
 */
export async function indentationAdvice(text: string, source: SchemaSource): Promise<IndentationAdvice | undefined> {
  const problem = (await findProblems(text, source)).find(({ severity }) => severity === 'error');
  if (!problem) return undefined;
  const schemas = inAnyVersion(source);
  const all = rowsAround(text, problem.from);
  const reported = all.findLastIndex(({ offset }) => offset <= problem.from);
  // The error is in a line that is no row, such as one that starts with a tab or a byte order mark.
  if (reported < 0) return undefined;
  const rows = beforeSecondBreak(all, reported);
  const { best, cost } = await bestMoves(rows, reported, schemas);
  return best.length > 0 ? { ...describe(rows, best), isComplete: rows === all && cost < COST.error } : undefined;
}

/** A manifest with an outdated apiVersion still has nearly the shape of the current one. */
export function inAnyVersion(source: SchemaSource): SchemaSource {
  return {
    kinds: () => source.kinds(),
    async schemaOf(name) {
      const served = (await source.kinds())?.find(({ kind }) => kind === name.kind);
      return (await source.schemaOf(name)) ?? (served && source.schemaOf(served));
    },
  };
}

/** No single move repairs two mistakes, so the rows from the second on are left for the next try. */
function beforeSecondBreak(rows: readonly Row[], reported: number): readonly Row[] {
  const step = usualStep(rows);
  if (tidinessOf(rows, step).validRows === rows.length) return rows;
  const reach = Math.max(...movesOf(rows, step, reported).map((move) => tidinessOf(moved(rows, move), step).validRows));
  // The second mistake is in the row that breaks, or in the one above.
  return reach < rows.length && reach - 1 > reported ? rows.slice(0, reach - 1) : rows;
}

async function bestMoves(
  rows: readonly Row[],
  reported: number,
  schemas: SchemaSource,
): Promise<{ best: Move[]; cost: number }> {
  const parses = isYaml(rows);
  const step = usualStep(rows);
  // A document that parses is not repaired by emptying one of its keys.
  const before = parses ? tidinessOf(rows, step).oddities : Infinity;
  const found = await schemas.schemaOf(kindIn(rows));
  const root = found && new Schema(found);
  const layouts = movesOf(rows, step, reported)
    .filter(({ index }) => !parses || index <= reported + 2)
    .map((move) => ({ move, ...tidinessOf(moved(rows, move), step) }))
    .filter(({ validRows, oddities }) => validRows === rows.length && oddities <= before)
    .filter(({ move }) => !parses || !root || mayRepair(rows, move, reported, root))
    .sort((a, b) => a.oddities - b.oddities || Math.abs(a.move.index - reported) - Math.abs(b.move.index - reported));
  const repairs: { move: Move; cost: number }[] = [];
  for (const { move, oddities } of layouts.slice(0, MAX_PARSED)) {
    const flaws = await costOfFlaws(moved(rows, move), move, schemas);
    // Another mistake may remain, if the repair at least turns the text into YAML.
    if (flaws >= (parses ? 1 : 2) * COST.error || (parses && !(await isPlaceCertain(rows, move, schemas)))) continue;
    if (flaws >= COST.error && isOddFirstField(moved(rows, move), move.index, step)) continue;
    repairs.push({ move, cost: flaws + oddities * COST.oddity + (move.dash ? COST.dash : move.count * COST.row) });
  }
  const least = Math.min(...repairs.map(({ cost }) => cost));
  return { best: repairs.filter(({ cost }) => cost === least).map(({ move }) => move), cost: least };
}

/** Pushing a correct field in, to meet wrong ones after it, only hides their mistake. */
function isOddFirstField(rows: readonly Row[], index: number, step: number): boolean {
  const above = rows[index - 1];
  return !!above && OPENS_BLOCK.test(above.text) && rows[index]!.indent - keyColumn(above) > step;
}

/** Spares a parse: the move must change something about the reported row, and leave its path in the schema. */
function mayRepair(rows: readonly Row[], move: Move, reported: number, root: Schema): boolean {
  const after = moved(rows, move);
  const path = pathOf(after, reported);
  const childrenIn = (layout: readonly Row[]): string =>
    JSON.stringify(layout.slice(reported + 1, reported + 3).map((row) => row.indent - layout[reported]!.indent));
  const isNear = move.index >= reported && move.index <= reported + 2;
  const isChanged =
    path.join() !== pathOf(rows, reported).join() || childrenIn(after) !== childrenIn(rows) || (isNear && !!move.dash);
  let schema: Schema | undefined = root;
  for (const key of path.filter(Boolean)) {
    const field: Schema | undefined = schema?.field(key);
    if (!field && schema?.rejectsUnknownFields) return false;
    schema = field?.items ?? field;
  }
  return isChanged;
}

/** Of the errors and missing fields that a move leaves. Infinity if it did not repair what it moved. */
async function costOfFlaws(rows: readonly Row[], move: Move, schemas: SchemaSource): Promise<number> {
  const text = render(rows);
  const documents = parseDocuments(text);
  const manifests = documents.flatMap(manifestsOf);
  if (documents.some(({ errors }) => errors.length > 0)) return Infinity;
  // Without these there is no schema, and so no error either.
  if (manifests.length === 0 || !manifests.every((one) => one.has('apiVersion') && one.has('kind'))) return Infinity;
  const problems = await findProblems(text, schemas);
  const errors = problems.filter(({ severity }) => severity === 'error');
  const ancestors = ancestorsOf(rows, move.index);
  // An error next to the moved rows may be the move's own result, and one in an ancestor hides those below it.
  const isUnrelated = ({ from, meant }: Problem): boolean => {
    const index = text.slice(0, from).split('\n').length - 1;
    const distance = Math.max(move.index - index, index - (move.index + move.count - 1));
    return meant ? distance > 0 : distance > 1 && !ancestors.includes(index);
  };
  if (!errors.every(isUnrelated)) return Infinity;
  const unnamed = manifests.filter((one) => !one.hasIn(['metadata', 'name']));
  return errors.length * COST.error + (problems.length - errors.length + unnamed.length) * COST.gap;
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

function describe(rows: readonly Row[], best: readonly Move[]): Omit<IndentationAdvice, 'isComplete'> {
  const { index, count, shift, dash } = best[0]!;
  const row = rows[index]!;
  const rule = 'Fields of one object start in the same column.';
  if (best.some((move) => move.index !== index)) {
    const first = Math.min(...best.map((move) => move.index));
    const [item, next] = [rows[first]!, rows[first + 1]];
    if (next && item.text.startsWith('-') && best.every((move) => move.index <= first + 1))
      return {
        offset: undefined,
        message: `${nameOf(next)} must start in the same column as ${nameOf(item).replace(/- +/, '')} above it. The dash stands to the left of both.`,
      };
    const names = new Set(best.map((move) => nameOf(rows[move.index]!)));
    return {
      offset: undefined,
      message: `Check the indentation of ${new Intl.ListFormat('en-GB').format(names)}. ${rule}`,
    };
  }
  if (dash) return { offset: row.offset, message: describeDash(rows, best[0]!) };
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

function describeDash(rows: readonly Row[], move: Move): string {
  const after = moved(rows, move);
  const place = placeOf(after, move.index);
  if (move.dash === 'add') {
    const where = move.shift < 0 ? 'in the place of the last two spaces before' : 'before';
    return `Put "- " ${where} ${nameOf(rows[move.index]!)}: it starts a list item.`;
  }
  const name = nameOf(after[move.index]!);
  const action = move.shift > 0 ? `Replace the dash before ${name} with a space` : `Remove the "- " before ${name}`;
  return `${action}${place}. A dash starts a list item, and this is not one.`;
}

/** Names the row's sibling, or else its parent. */
function placeOf(rows: readonly Row[], index: number): string {
  const row = rows[index]!;
  // A list may start in the column of its key, so a field is placed by the keys above it, not by their dashes.
  const columnOf = (above: Row): number => (row.text.startsWith('-') ? above.indent : keyColumn(above));
  const outer = rows.slice(0, index).findLast((above) => columnOf(above) <= row.indent);
  if (!outer) return '';
  const isSibling = row.text.startsWith('-')
    ? outer.text.startsWith('-') && outer.indent === row.indent
    : keyColumn(outer) === row.indent;
  if (!isSibling) return `, so that it is inside ${nameOf(outer)}`;
  return `, so that it lines up with ${row.text.startsWith('-') ? nameOf(outer) : nameOf(outer).replace(/- +/, '')}`;
}
