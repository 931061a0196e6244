// A definition as SQL, for dumps, descriptions and messages.
import { isReserved } from './reserved-words.ts';
import type { Column, Constraint, Definition, Dialect, ForeignKey, TableName } from './schema.ts';

/** pg_dump quotes only where it must. */
export function quotedName(name: string, dialect: Dialect): string {
  if (dialect !== 'postgres') return `\`${name.replaceAll('`', '``')}\``;
  const isPlain = /^[a-z_][a-z\d_]*$/.test(name) && !isReserved(name, dialect);
  return isPlain ? name : `"${name.replaceAll('"', '""')}"`;
}

const namesText = (names: readonly string[], dialect: Dialect): string =>
  `(${names.map((name) => quotedName(name, dialect)).join(', ')})`;

function referenceText(
  { parent, parentColumns, onDelete, onUpdate }: ForeignKey,
  child: TableName,
  dialect: Dialect,
): string {
  const table = [...(parent.database === child.database ? [] : [parent.database]), parent.table]
    .map((name) => quotedName(name, dialect))
    .join('.');
  const actions = Object.entries({ delete: onDelete, update: onUpdate })
    .filter(([, action]) => action !== 'no action')
    .map(([event, action]) => ` on ${event} ${action}`.toUpperCase());
  return `REFERENCES ${table}${dialect === 'postgres' ? '' : ' '}${namesText(parentColumns, dialect)}${actions.join('')}`;
}

/** Without its name. */
export function ruleText(constraint: Constraint, place: TableName, dialect: Dialect): string {
  const columns = namesText(constraint.columns, dialect);
  switch (constraint.kind) {
    case 'primary':
      return `PRIMARY KEY ${columns}`;
    case 'unique':
      return `UNIQUE ${columns}`;
    case 'check':
      return `CHECK (${constraint.condition})`;
    case 'foreign':
      return `FOREIGN KEY ${columns} ${referenceText(constraint, place, dialect)}`;
  }
}

export function constraintText(constraint: Constraint, place: TableName, dialect: Dialect): string {
  const rule = ruleText(constraint, place, dialect);
  const isUnnamed = constraint.kind === 'primary' && dialect !== 'postgres';
  return isUnnamed ? rule : `CONSTRAINT ${quotedName(constraint.name, dialect)} ${rule}`;
}

function mysqlColumnText({ name, type, isRequired, byDefault, counts }: Column): string {
  const options = [isRequired && 'NOT NULL', byDefault && `DEFAULT ${byDefault}`, counts && 'AUTO_INCREMENT'];
  return [quotedName(name, 'mysql'), type, ...options].filter(Boolean).join(' ');
}

/** What MySQL answers to SHOW CREATE TABLE. */
export function mysqlTableText(
  { columns, constraints, next }: Definition & { next: number },
  place: TableName,
): string {
  const lines = [...columns.map(mysqlColumnText), ...constraints.map((one) => constraintText(one, place, 'mysql'))];
  return `CREATE TABLE \`${place.table}\` (\n  ${lines.join(',\n  ')}\n) ENGINE=InnoDB${next > 1 ? ` AUTO_INCREMENT=${next}` : ''}`;
}
