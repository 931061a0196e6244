import { pathsWhere, placeInWords } from './field-paths.ts';
import { keyColumn, keyOf, kindIn, pathOf, render, rowsAround, usualStep, type Row } from './layout.ts';
import { manifestsOf, parseDocuments } from './manifest.ts';
import { findProblems, type Problem } from './problems.ts';
import { Schema, type SchemaSource } from './schema.ts';
import type { TextMistake } from './text-mistakes.ts';

/** How many rows before and after the reported error are tried. */
const REACH = 3;
/** These hold any key, so no schema leads from a key to them. */
const FREE_MAPS = ['labels', 'matchLabels'];

/** A document with an error, and the means to try changes on it. */
interface Trial {
  readonly rows: readonly Row[];
  /** The indexes of the rows near the error. */
  readonly near: readonly number[];
  readonly reported: number;
  /** The places in the kind that have a field of this name. */
  readonly pathsOf: (key: string) => string[];
  readonly schemas: SchemaSource;
}

/** A line that is left out, or a field that is written in another place than its own. */
export async function structureAdvice(
  text: string,
  error: Problem,
  schemas: SchemaSource,
): Promise<TextMistake | undefined> {
  const rows = rowsAround(text, error.from);
  const name = kindIn(rows);
  const schema = name.apiVersion && name.kind ? await schemas.schemaOf(name) : undefined;
  if (!schema) return undefined;
  const reported = rows.findLastIndex(({ offset }) => offset <= error.from);
  const near = [...rows.keys()].filter((index) => Math.abs(index - reported) <= REACH);
  const keys = near.map((index) => keyOf(rows[index]!));
  const paths = pathsWhere(new Schema(schema), (field) => keys.includes(field));
  const pathsOf = (key: string): string[] => paths.filter((path) => path.split('.').at(-1) === key);
  const trial = { rows, near, reported, pathsOf, schemas };
  return (await missingParent(trial)) ?? (await misplacedField(trial));
}

/** How many required fields are missing. Infinity if there is an error. */
async function gapsOf(rows: readonly Row[], schemas: SchemaSource): Promise<number> {
  const problems = await findProblems(render(rows), schemas);
  return problems.some(({ severity }) => severity === 'error') ? Infinity : problems.length;
}

/** A key that is inserted beside another, and takes its fields, repairs nothing. */
const isEmptiedBy = (indent: number, above: Row | undefined): boolean =>
  above !== undefined && above.text.trimEnd().endsWith(':') && keyColumn(above) >= indent;

async function missingParent({ rows, near, reported, pathsOf, schemas }: Trial): Promise<TextMistake | undefined> {
  const step = usualStep(rows);
  const repairs: (TextMistake & { gaps: number })[] = [];
  for (const index of near) {
    const row = rows[index]!;
    // Before the error, only a row that starts a new column can be the first under the missing line.
    const mayBeFirst = index === reported || (index <= reported + 1 && rows[index - 1]?.indent !== row.indent);
    if (!keyOf(row) || !mayBeFirst) continue;
    const parents = pathsOf(keyOf(row)).flatMap((path) => path.split('.').at(-2) ?? []);
    const indents = row.text.startsWith('-') ? [row.indent, row.indent - step] : [row.indent - step];
    for (const parent of new Set(parents.length > 0 ? parents : FREE_MAPS)) {
      for (const indent of indents.filter((one) => one >= 0 && !isEmptiedBy(one, rows[index - 1]))) {
        const gaps = await gapsOf(rows.toSpliced(index, 0, { ...row, indent, text: `${parent}:` }), schemas);
        const place = indent === 0 ? 'with no indentation' : `indented by ${indent} spaces`;
        repairs.push({
          gaps,
          offset: row.offset,
          message: `A line is missing above this one: "${parent}:", ${place}.`,
        });
      }
    }
  }
  const [best] = repairs.filter(({ gaps }) => gaps < Infinity).sort((a, b) => a.gaps - b.gaps);
  return best && { offset: best.offset, message: best.message };
}

async function misplacedField({ rows, near, pathsOf, schemas }: Trial): Promise<TextMistake | undefined> {
  const found: TextMistake[] = [];
  for (const index of near) {
    const row = rows[index]!;
    const [home, ...others] = pathsOf(keyOf(row));
    const hasValue = /: +[^\s#]/.test(row.text);
    if (!home || others.length > 0 || !hasValue || row.text.startsWith('-')) continue;
    const next = rows[index + 1];
    const splitsBlock = next && keyColumn(next) > row.indent;
    if (pathOf(rows, index).join('.') === home && !splitsBlock) continue;
    const without = rows.toSpliced(index, 1);
    if ((await gapsOf(without, schemas)) === Infinity) continue;
    const [manifest] = parseDocuments(render(without)).flatMap(manifestsOf);
    if (!manifest?.hasIn(home.split('.').slice(0, -1)) || manifest.hasIn(home.split('.'))) continue;
    const message = `"${keyOf(row)}" does not belong in this place. Move the line ${placeInWords(home)}, and line it up with the fields there.`;
    found.push({ offset: row.offset, message });
  }
  return found.length === 1 ? found[0] : undefined;
}
