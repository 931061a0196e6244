// What psql's backslash commands and pg_dump read from the system tables.
import type { Databases } from '../sql/databases.ts';
import type { Row } from '../sql/schema.ts';
import { constraintText, quotedName, ruleText } from '../sql/schema-text.ts';
import { sequenceOf } from '../sql/sequences.ts';
import type { Table } from '../sql/table.ts';

export type Catalogue =
  | { readonly list: 'databases' | 'tables' }
  | { readonly list: 'columns' | 'constraints' | 'dump'; readonly of: string };

const SERIALS: Readonly<Record<string, string>> = { smallint: 'smallserial', bigint: 'bigserial' };

const typeName = (table: Table, at: number): string => table.types[at]?.name ?? table.columns[at]!.type;

const identity = (isAlways: boolean): string => `generated ${isAlways ? 'always' : 'by default'} as identity`;

function columnsOf(table: Table): Row[] {
  return table.columns.map(({ name, isRequired, counts, alwaysCounts, byDefault = '' }, at) => {
    const counter =
      alwaysCounts === undefined ? `nextval('${table.place.table}_${name}_seq'::regclass)` : identity(alwaysCounts);
    return [name, typeName(table, at), '', isRequired ? 'not null' : '', counts ? counter : byDefault];
  });
}

/** Each row has a heading of `\d` and a line under it. */
function constraintsOf(table: Table, databases: Databases): Row[] {
  const { place, constraints } = table;
  const own = (kind: string): Table['constraints'] => constraints.filter((one) => one.kind === kind);
  const ruled = (heading: string, kind: string): Row[] =>
    own(kind).map((one) => [heading, `"${one.name}" ${ruleText(one, place, 'postgres')}`]);
  return [
    ...[...own('primary'), ...own('unique')].map(({ kind, name, columns }) => [
      'Indexes',
      `"${name}" ${kind === 'primary' ? 'PRIMARY KEY' : 'UNIQUE CONSTRAINT'}, btree (${columns.join(', ')})`,
    ]),
    ...ruled('Check constraints', 'check'),
    ...ruled('Foreign-key constraints', 'foreign'),
    ...databases
      .referencesTo(place)
      .map(({ child, key }) => [
        'Referenced by',
        `TABLE "${child.place.table}" CONSTRAINT "${key.name}" ${ruleText(key, child.place, 'postgres')}`,
      ]),
  ];
}

/** One row: CREATE TABLE, the start of an INSERT, what sets its sequence and adds its own constraints, and what adds its foreign keys. */
function dumpOf(table: Table): Row[] {
  const name = `public.${quotedName(table.place.table, 'postgres')}`;
  const columns = table.columns.map(({ name, isRequired, counts, alwaysCounts, byDefault }, at) => {
    const type = typeName(table, at);
    const counter =
      alwaysCounts === undefined ? (SERIALS[type] ?? 'serial') : `${type} ${identity(alwaysCounts).toUpperCase()}`;
    const plain = `${type}${byDefault ? ` DEFAULT ${byDefault}` : ''}${isRequired ? ' NOT NULL' : ''}`;
    return `    ${quotedName(name, 'postgres')} ${counts ? counter : plain}`;
  });
  const added = (areForeign: boolean): string =>
    table.constraints
      .filter(({ kind }) => (kind === 'foreign') === areForeign)
      .map((one) => `ALTER TABLE ONLY ${name}\n    ADD ${constraintText(one, table.place, 'postgres')};\n\n`)
      .join('');
  const sequence = table.next > 1 ? sequenceOf(table) : undefined;
  const literal = sequence && `'public.${quotedName(sequence, 'postgres').replaceAll("'", "''")}'`;
  const setval = literal ? `SELECT pg_catalog.setval(${literal}, ${table.next - 1}, true);\n\n` : '';
  const overrides = table.columns.some(({ alwaysCounts }) => alwaysCounts) ? ' OVERRIDING SYSTEM VALUE' : '';
  return [
    [
      `CREATE TABLE ${name} (\n${columns.join(',\n')}\n);`,
      `INSERT INTO ${name}${overrides}`,
      setval + added(false),
      added(true),
    ],
  ];
}

export function listed(asked: Catalogue, databases: Databases, database: string): Row[] {
  if (!('of' in asked)) {
    const names = asked.list === 'databases' ? databases.names() : [...(databases.tablesOf(database)?.keys() ?? [])];
    return names.sort().map((name) => [name]);
  }
  const table = databases.table({ database, table: asked.of });
  return table ? { columns: columnsOf, constraints: constraintsOf, dump: dumpOf }[asked.list](table, databases) : [];
}
