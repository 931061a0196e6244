// PostgreSQL's setval(), in the one form that a dump needs: explicit ids do not advance a sequence.
import { notSimulated } from './error.ts';
import type { Session, SqlResult } from './session.ts';
import type { Table } from './table.ts';
import type { Writer } from './writer.ts';

const SETVAL =
  /^\s*select\s+(?:pg_catalog\.)?setval\s*\(\s*'(?:public\.)?((?:''|[^'])+)'\s*,\s*([1-9]\d{0,14})\s*(?:,\s*(true|false)\s*)?\)\s*;?\s*$/i;

export function sequenceOf({ place, columns }: Table): string | undefined {
  const counter = columns.find(({ counts }) => counts);
  return counter && `${place.table}_${counter.name}_seq`;
}

/** Undefined: it is another statement. */
export function setSequence(sql: string, { database }: Session, writer: Writer): SqlResult | undefined {
  const [, written, value, isUsed = 'true'] = SETVAL.exec(sql) ?? [];
  if (written === undefined) return undefined;
  const name = /^"(.*)"$/s.exec(written.replaceAll("''", "'"))?.[1]!.replaceAll('""', '"') ?? written.toLowerCase();
  const tables = [...(writer.databases.tablesOf(database)?.values() ?? [])];
  const table = tables.find((one) => sequenceOf(one) === name) ?? notSimulated('a sequence that belongs to no column');
  table.next = Number(value) + Number(isUsed.toLowerCase() === 'true');
  writer.saveCounter(table);
  return { kind: 'rows', rows: { columns: ['setval'], areNumbers: [true], rows: [[value!]] } };
}
