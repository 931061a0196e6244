// Finds the rows of tables and of their joins.
import { byCode } from './collation.ts';
import { compareNumbers, isNumber } from './decimal.ts';
import type { Context, Expression, Frame } from './expression.ts';
import type { Row } from './schema.ts';
import type { NumberedRow, Table } from './table.ts';
import { isNumeric, isTrue, keyOf } from './values.ts';

export interface Join {
  readonly table: Table;
  readonly isLeft: boolean;
  readonly on: Expression | undefined;
}

const ROW_STEPS = 50;

/** A column of this source that the condition needs to equal something that is known before the source is read. */
function equalityIn(condition: Expression | undefined, source: number): { at: number; value: Expression } | undefined {
  if (condition?.label === 'and') return condition.parts.map((part) => equalityIn(part, source)).find(Boolean);
  if (condition?.label !== '=') return undefined;
  for (const [index, { column }] of condition.parts.entries()) {
    const value = condition.parts[1 - index]!;
    // A quotient's hidden digits are for the comparison to judge.
    if (column?.source === source && value.lastSource < source && !(value.type.shown && value.parts.length > 0))
      return { at: column.at, value };
  }
  return undefined;
}

/** InnoDB keeps rows in the order of their primary key. No query may rely on it, so this refuses no text. */
function inStoredOrder(table: Table, rows: NumberedRow[], { dialect, steps }: Context): NumberedRow[] {
  const primary = table.constraints.find(({ kind }) => kind === 'primary');
  if (dialect === 'postgres' || !primary) return rows;
  const positions = primary.columns.map((name) => table.position(name));
  return rows.sort(([, a], [, b]) => {
    steps.spend(10);
    for (const at of positions) {
      const type = table.types[at];
      const [left, right] = [keyOf(a[at] ?? '', type, dialect), keyOf(b[at] ?? '', type, dialect)];
      const areNumbers = type && isNumeric(type) && isNumber(left) && isNumber(right);
      if (left !== right) return areNumbers ? compareNumbers(left, right) : byCode(left, right);
    }
    return 0;
  });
}

/** The rows that may meet the conditions: by an index if one of them asks for one value of a column, otherwise all. */
export function candidates(
  table: Table,
  source: number,
  conditions: readonly (Expression | undefined)[],
  context: Context,
): (frame: Frame) => readonly NumberedRow[] {
  const equality = conditions.map((condition) => equalityIn(condition, source)).find(Boolean);
  let all: NumberedRow[] | undefined;
  return (frame) => {
    if (!equality || table.size === 0) return (all ??= inStoredOrder(table, table.all(), context));
    const found = table.find([table.columns[equality.at]!.name], [equality.value.run(frame)]);
    context.steps.spend(ROW_STEPS * (1 + found.length));
    return inStoredOrder(table, found, context);
  };
}

export const meets = (condition: Expression | undefined, frame: Frame): boolean =>
  !condition || isTrue(condition.run(frame));

export function joinedRows(joins: readonly Join[], where: Expression | undefined, context: Context): Frame[] {
  const readers = joins.map(({ table, on }, source) => candidates(table, source, [on, where], context));
  const found: Frame[] = [];
  const extend = (frame: Frame): void => {
    const source = frame.rows.length;
    const join = joins[source];
    if (!join) return void (meets(where, frame) && found.push(frame));
    const next = (row: Row | undefined): Frame => ({ rows: [...frame.rows, row] });
    let hasMatch = false;
    for (const [, row] of readers[source]!(frame)) {
      context.steps.spend(ROW_STEPS * (source + 1));
      const longer = next(row);
      if (!meets(join.on, longer)) continue;
      hasMatch = true;
      extend(longer);
    }
    if (!hasMatch && join.isLeft) extend(next(undefined));
  };
  extend({ rows: [] });
  return found;
}
