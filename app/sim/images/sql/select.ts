// Runs a SELECT: binds each clause, and then joins, groups and sorts.
import { distinctBy } from './aggregates.ts';
import { bind, bindCondition, columnOf, columnsNamed, type Scope, type Source } from './binder.ts';
import { expectComparable } from './conditions.ts';
import { notSimulated } from './error.ts';
import {
  computeConstants,
  hasAggregate,
  ifEvaluated,
  isSame,
  type Context,
  type Expression,
  type Frame,
} from './expression.ts';
import type { Syntax } from './read-expression.ts';
import type { Choice, Select } from './read-select.ts';
import { ungroupedColumn, type Clause } from './refusals.ts';
import { joinedRows, meets, type Join } from './scan.ts';
import type { Row, TableName, Value } from './schema.ts';
import type { Rows } from './session.ts';
import type { Table } from './table.ts';
import { compare, isNumeric, keyOf, shown } from './values.ts';

export interface Output {
  readonly title: string;
  readonly expression: Expression;
}

export function bindChoices(choices: readonly Choice[], scope: Scope, context: Context): Output[] {
  const { sources } = scope;
  return choices.flatMap(({ syntax, title }) => {
    if (syntax) return [{ title, expression: bind(syntax, scope, context) }];
    if (sources.length === 0) notSimulated('SELECT * without a table');
    return sources.flatMap(({ table }, source) =>
      table.columns.map(({ name }, at) => ({ title: name, expression: columnOf(sources, source, at) })),
    );
  });
}

export function resultOf(outputs: readonly Output[], frames: readonly Frame[], { steps }: Context): Rows {
  const cell = ({ expression }: Output, frame: Frame): Value => {
    const value = shown(expression.run(frame), expression.type);
    steps.spend(20 + 4 * (value?.length ?? 0));
    return value;
  };
  return {
    columns: outputs.map(({ title }) => title),
    areNumbers: outputs.map(({ expression }) => isNumeric(expression.type)),
    rows: frames.map((frame) => outputs.map((output) => cell(output, frame))),
  };
}

export class Query {
  readonly outputs: readonly Output[];
  readonly #select: Select;
  readonly #context: Context;
  readonly #sources: readonly Source[];
  readonly #joins: readonly Join[];
  readonly #where: Expression | undefined;
  readonly #groupBy: readonly Expression[];
  readonly #having: Expression | undefined;
  readonly #orderBy: readonly Expression[];
  readonly #isGrouped: boolean;

  constructor(select: Select, tableAt: (place: TableName) => Table, context: Context) {
    const { from, choices, where, groupBy, having, orderBy } = select;
    this.#select = select;
    this.#context = context;
    const sources = (this.#sources = from.map(({ place, alias }) => ({ table: tableAt(place), alias })));
    if (new Set(from.map(({ alias }) => alias)).size < from.length)
      notSimulated('one name for two tables', 'Give each an alias of its own.');
    this.#joins = from.map(({ isLeft, on }, at) => ({
      table: sources[at]!.table,
      isLeft,
      on: on && bindCondition(on, 'JOIN/ON', { sources: sources.slice(0, at + 1), clause: 'on clause' }, context),
    }));
    this.outputs = bindChoices(choices, { sources, clause: 'field list', allowsAggregates: true }, context);
    this.#where = where && bindCondition(where, 'WHERE', { sources, clause: 'where clause' }, context);
    this.#groupBy = groupBy.map((syntax) => this.#bindKey(syntax, 'group statement'));
    this.#having = having && bindCondition(having, 'HAVING', this.#lateScope('having clause'), context);
    this.#orderBy = orderBy.map(({ syntax }) => this.#bindKey(syntax, 'order clause'));
    const selected = this.outputs.map(({ expression }) => expression);
    const late = [...selected, ...this.#orderBy, ...(this.#having ? [this.#having] : [])];
    this.#isGrouped = groupBy.length > 0 || having !== undefined || late.some(hasAggregate);
    if (this.#groupBy.some(hasAggregate)) notSimulated('an aggregate in GROUP BY');
    if (select.isDistinct) this.#checkDistinct(selected);
    if (this.#isGrouped) for (const expression of late) this.#checkGrouped(expression);
    if (context.dialect === 'postgres') this.#computeConstants(late);
    else this.#checkMysqlGroups(selected);
  }

  /** Calls `use` with the result's rows. */
  read<T>(use: (frames: readonly Frame[]) => T): T {
    const { from, orderBy, limit, offset } = this.#select;
    const dependsOnPlan =
      from.length > 1 || orderBy.length > 0 || limit < Infinity || offset > 0 || this.#having !== undefined;
    return dependsOnPlan ? ifEvaluated(() => use(this.#frames())) : use(this.#frames());
  }

  #frames(): Frame[] {
    const { isDistinct, limit, offset } = this.#select;
    let frames = joinedRows(this.#joins, this.#where, this.#context);
    if (this.#isGrouped) frames = this.#grouped(frames).filter((frame) => meets(this.#having, frame));
    const selected = this.outputs.map(({ expression }) => expression);
    if (isDistinct) frames = distinctBy(frames, (frame) => this.#keyOf(selected, frame));
    // A real server may compute the rows that LIMIT then drops.
    if (limit < Infinity || offset > 0) for (const frame of frames) this.#valuesOf(selected, frame);
    return this.#sorted(frames).slice(offset, offset + limit);
  }

  #output(name: string): Expression | undefined {
    const fold = (text: string): string => (this.#context.dialect === 'postgres' ? text : text.toLowerCase());
    const [first, ...others] = this.outputs.filter(({ title }) => fold(title) === fold(name));
    if (others.some(({ expression }) => !isSame(expression, first!.expression)))
      notSimulated(`the name ${name} for several columns of a result`);
    return first?.expression;
  }

  /** For the clauses that come after the select list. */
  #lateScope(clause: Clause): Scope {
    const scope = { sources: this.#sources, clause, allowsAggregates: true };
    if (this.#context.dialect === 'postgres') return scope;
    const aliased = (name: string): Expression | undefined => {
      const output = this.#output(name);
      const columns = columnsNamed(name, undefined, this.#sources, this.#context);
      if (output && columns.length > 0 && !columns.some((column) => isSame(column, output)))
        notSimulated(`the name ${name} for both a column and an alias`);
      return output;
    };
    return { ...scope, aliased };
  }

  /** A key of GROUP BY or ORDER BY may be the number or the title of a column of the result. */
  #bindKey(syntax: Syntax, clause: Clause): Expression {
    const key = this.#outputFor(syntax, clause) ?? bind(syntax, this.#lateScope(clause), this.#context);
    expectComparable('grouping or sorting by', key);
    return key;
  }

  #outputFor(syntax: Syntax, clause: Clause): Expression | undefined {
    if ('text' in syntax || (syntax.kind === 'operator' && syntax.sign === 'negate' && 'text' in syntax.operands[0]!)) {
      const isPosition = syntax.kind === 'number' && /^\d+$/.test(syntax.text);
      const output = isPosition ? this.outputs[Number(syntax.text) - 1] : undefined;
      return output?.expression ?? notSimulated('grouping or sorting by a constant that is no position in the result');
    }
    if (syntax.kind !== 'column' || syntax.table !== undefined) return undefined;
    const isColumn = columnsNamed(syntax.name, undefined, this.#sources, this.#context).length > 0;
    return clause === 'group statement' && isColumn ? undefined : this.#output(syntax.name);
  }

  #checkDistinct(selected: readonly Expression[]): void {
    for (const expression of selected) expectComparable('DISTINCT on', expression);
    if (!this.#orderBy.every((key) => selected.some((expression) => isSame(expression, key))))
      notSimulated('SELECT DISTINCT that sorts by something it does not select');
  }

  /** A group has one value of a column if it is grouped by that column or by the table's primary key. */
  #checkGrouped(expression: Expression, isSelected = true): void {
    const isKey = (one: Expression): boolean => this.#groupBy.some((key) => isSame(key, one));
    const isPostgres = this.#context.dialect === 'postgres';
    const { column, isAggregate, parts } = expression;
    // MySQL recognises a grouped expression only as a whole.
    if (isAggregate || (isKey(expression) && (isPostgres || isSelected || column))) return;
    if (!column) return parts.forEach((part) => this.#checkGrouped(part, false));
    const { table, alias } = this.#sources[column.source]!;
    const primary = table.constraints.find(({ kind }) => kind === 'primary');
    if (primary?.columns.every((name) => isKey(columnOf(this.#sources, column.source, table.position(name))))) return;
    const { name } = table.columns[column.at]!;
    if (isPostgres) throw ungroupedColumn(`${alias}.${name}`);
    notSimulated(`the column ${name} outside of GROUP BY and aggregates`, 'Add it to GROUP BY.');
  }

  /** MySQL's HAVING sees only what is selected or grouped by, and ORDER BY alone makes no group. */
  #checkMysqlGroups(selected: readonly Expression[]): void {
    const isVisible = (expression: Expression): boolean => {
      if (expression.isAggregate) return true;
      if (!expression.column) return expression.parts.every(isVisible);
      return [...selected, ...this.#groupBy].some((one) => isSame(one, expression));
    };
    if (this.#having && !isVisible(this.#having)) notSimulated('HAVING on a column that is not selected');
    if (this.#isGrouped && this.#groupBy.length === 0 && !selected.some(hasAggregate))
      notSimulated('HAVING or an aggregate without groups');
  }

  #computeConstants(late: readonly Expression[]): void {
    for (const expression of [...late, ...this.#groupBy, ...this.#joins.map(({ on }) => on), this.#where])
      if (expression) computeConstants(expression);
  }

  #valuesOf(expressions: readonly Expression[], frame: Frame): Row {
    return expressions.map(({ run, type }) => {
      const value = run(frame);
      this.#context.steps.spend(40 + (value?.length ?? 0));
      return type.family === 'float' ? value : shown(value, type);
    });
  }

  #keyOf(expressions: readonly Expression[], frame: Frame): string {
    const values = this.#valuesOf(expressions, frame);
    return JSON.stringify(
      values.map((value, at) => value && keyOf(value, expressions[at]!.type, this.#context.dialect)),
    );
  }

  /** Without keys all rows are one group, even none. */
  #grouped(frames: readonly Frame[]): Frame[] {
    if (this.#groupBy.length === 0) return [{ rows: [], group: frames }];
    const groups = new Map<string, Frame[]>();
    for (const frame of frames) {
      const key = this.#keyOf(this.#groupBy, frame);
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key)!.push(frame);
    }
    return [...groups.values()].map((group) => ({ rows: group[0]!.rows, group }));
  }

  #sorted(frames: Frame[]): Frame[] {
    if (this.#orderBy.length === 0) return frames;
    const keyed = frames.map((frame) => ({ frame, keys: this.#valuesOf(this.#orderBy, frame) }));
    keyed.sort((a, b) => {
      for (const [at, { isDescending }] of this.#select.orderBy.entries()) {
        const order = this.#order(a.keys[at] ?? null, b.keys[at] ?? null, this.#orderBy[at]!);
        if (order !== 0) return isDescending ? -order : order;
      }
      return 0;
    });
    return keyed.map(({ frame }) => frame);
  }

  /** NULL is the largest value in PostgreSQL and the smallest in MySQL, which sorts an enum as it was declared. */
  #order(a: Value, b: Value, { type }: Expression): number {
    const context = this.#context;
    if (a === null || b === null)
      return (Number(a === null) - Number(b === null)) * (context.dialect === 'postgres' ? 1 : -1);
    context.steps.spend(isNumeric(type) ? 30 : 100 + 2 * (a.length + b.length));
    return type.labels ? type.labels.indexOf(a) - type.labels.indexOf(b) : compare(a, b, type, context);
  }
}
