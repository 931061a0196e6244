import { ShellArray } from '../bash/array.ts';
import type { Scope, Variable } from '../variables.ts';
import type { Kept, Restorer, Saver } from './tables.ts';

interface VariableRecord {
  readonly value?: Kept<string> | undefined;
  readonly exported?: true | undefined;
  readonly readOnly?: true | undefined;
  readonly integer?: true | undefined;
  readonly elements?: Kept<ShellArray['entries']> | undefined;
  readonly isAssociative?: true | undefined;
}

/** A name alone is not set. */
export type ScopeRecord = readonly (readonly [name: string, variable?: VariableRecord])[];

export function scopeRecord(scope: Scope, saver: Saver): ScopeRecord {
  const records: ScopeRecord[number][] = [];
  for (const [name, variable] of scope) records.push(variable ? [name, variableRecord(variable, saver)] : [name]);
  return records;
}

function variableRecord({ value, exported, readOnly, integer, array }: Variable, saver: Saver): VariableRecord {
  return {
    exported: exported || undefined,
    readOnly: readOnly || undefined,
    integer: integer || undefined,
    isAssociative: array?.isAssociative || undefined,
    elements: array && saver.value(array.entries),
    value: value === undefined ? undefined : saver.value(value),
  };
}

export function restoreScope(records: ScopeRecord, restorer: Restorer): Scope {
  return new Map(records.map(([name, record]) => [name, record && restoreVariable(record, restorer)]));
}

function restoreVariable(record: VariableRecord, restorer: Restorer): Variable {
  const { value, exported = false, readOnly = false, integer = false, elements, isAssociative } = record;
  const variable = { value: value === undefined ? undefined : restorer.value(value), exported, readOnly, integer };
  if (!elements) return variable;
  const array = new ShellArray(isAssociative);
  for (const [key, element] of restorer.value(elements)) array.set(key, element);
  return { ...variable, array };
}
