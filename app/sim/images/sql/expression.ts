// An expression whose columns and types are known, and the ways to build one from others.
import { notSimulated } from './error.ts';
import { Refusal } from './refusals.ts';
import type { Row, Value } from './schema.ts';
import type { Server } from './session.ts';
import type { Steps } from './steps.ts';
import type { SqlType } from './types.ts';

/** One row of each table that a statement reads. LEFT JOIN leaves it out where it found none. */
export interface Frame {
  readonly rows: readonly (Row | undefined)[];
  /** What aggregates are computed over. */
  readonly group?: readonly Frame[];
}

export const NO_ROWS: Frame = { rows: [] };

export interface Context extends Server {
  readonly steps: Steps;
  /** MySQL's strict mode turns some warnings of a SELECT into errors. */
  readonly isWriting: boolean;
  /** It runs a stored CHECK or default, which an earlier release may have read less strictly. */
  readonly isStored?: boolean;
}

export interface Expression {
  readonly type: SqlType;
  /** The operator, function, literal or column. With the parts, it tells whether two expressions are the same. */
  readonly label: string;
  readonly parts: readonly Expression[];
  readonly run: (frame: Frame) => Value;
  /** The last table of FROM that it reads. It is -1 for a constant, and Infinity if rows alone do not decide it. */
  readonly lastSource: number;
  readonly column?: { readonly source: number; readonly at: number };
  readonly isAggregate?: boolean;
  /** A real server may skip some of its parts. */
  readonly isLazy?: boolean;
}

const OPERATION_STEPS = 40;

export const constant = (type: SqlType, value: Value): Expression => ({
  type,
  label: `${type.name} ${JSON.stringify(value)}`,
  parts: [],
  run: () => value,
  lastSource: -1,
});

export const isConstant = ({ lastSource }: Expression): boolean => lastSource < 0;

export const hasAggregate = ({ isAggregate, parts }: Expression): boolean => isAggregate ?? parts.some(hasAggregate);

export const isSame = (a: Expression, b: Expression): boolean =>
  a.label === b.label && a.parts.length === b.parts.length && a.parts.every((part, at) => isSame(part, b.parts[at]!));

export function derived(
  label: string,
  type: SqlType,
  parts: readonly Expression[],
  run: Expression['run'],
): Expression {
  return { label, type, parts, run, lastSource: parts.reduce((last, part) => Math.max(last, part.lastSource), -1) };
}

/** For work that a real server's plan may skip or reorder, so that its error might never come. */
export function ifEvaluated<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const reason = error.message.split('\n')[0];
    return notSimulated('an error that depends on the query plan', `A real server may report: ${reason}.`);
  }
}

/** An operation that gives NULL if any operand is NULL. */
export function strict(
  context: Context,
  label: string,
  type: SqlType,
  parts: readonly Expression[],
  compute: (...values: string[]) => Value,
): Expression {
  return derived(label, type, parts, (frame) => {
    const values: string[] = [];
    let failure: Refusal | undefined;
    let hasNull = false;
    for (const part of parts) {
      try {
        const value = part.run(frame);
        context.steps.spend(OPERATION_STEPS + (value?.length ?? 0));
        if (value === null) hasNull = true;
        else values.push(value);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        failure ??= error;
      }
    }
    if (!failure) return hasNull ? null : compute(...values);
    const fail = (): never => {
      throw failure;
    };
    return hasNull ? ifEvaluated(fail) : fail();
  });
}

/** An operation that looks at its operands only as far as it must. */
export function lazy(
  context: Context,
  label: string,
  type: SqlType,
  parts: readonly Expression[],
  run: Expression['run'],
): Expression {
  const counted = (frame: Frame): Value => {
    context.steps.spend(OPERATION_STEPS * parts.length);
    return ifEvaluated(() => run(frame));
  };
  return { ...derived(label, type, parts, counted), isLazy: true };
}

/** PostgreSQL computes constants while it plans, so their errors come even if there is no row. */
export function computeConstants(expression: Expression): void {
  if (isConstant(expression)) return void expression.run(NO_ROWS);
  const computeParts = (): void => expression.parts.forEach(computeConstants);
  if (expression.isLazy) ifEvaluated(computeParts);
  else computeParts();
}
