import type { Rows } from '../sql/session.ts';
import type { Options } from './options.ts';

/** psql's display after `\x`: a line for each column of each row. */
export function expandedText({ columns, rows }: Rows, { aligned, bare }: Pick<Options, 'aligned' | 'bare'>): string {
  if (!aligned) return rows.map((row) => columns.map((name, at) => `${name}|${row[at] ?? ''}\n`).join('')).join('\n');
  if (rows.length === 0) return bare ? '\n' : '(0 rows)\n\n';
  const nameWidth = Math.max(...columns.map(({ length }) => length));
  const valueWidth = rows.flat().reduce((width, value) => Math.max(width, value?.length ?? 0), 0);
  const rule = `${'-'.repeat(nameWidth + 1)}+${'-'.repeat(valueWidth + 1)}`;
  const records = rows.map((row, index) => {
    const label = bare ? '' : `-[ RECORD ${index + 1} ]`;
    const heading = bare && index === 0 ? '' : `${label}${rule.slice(label.length)}\n`;
    return heading + columns.map((name, at) => `${name.padEnd(nameWidth)} | ${row[at] ?? ''}\n`).join('');
  });
  return `${records.join('')}\n`;
}
