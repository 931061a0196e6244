const GAP = 2;

/** A table with at most two spaces between its columns. crictl pads each to twenty letters. */
export function withTightColumns(table: string): string {
  const lines = table.split('\n');
  const isUsed: boolean[] = [];
  for (const line of lines)
    for (let column = 0; column < line.length; column++) isUsed[column] ||= line[column] !== ' ';
  const isKept = isUsed.map((_, column) => column < GAP || isUsed.slice(column - GAP, column + 1).includes(true));
  return lines.map((line) => line.replaceAll(' ', (space, column: number) => (isKept[column] ? space : ''))).join('\n');
}
