// Marks what has changed on a node since an earlier look.
import { plain } from '../words.ts';
import { NOT_SET, NOTHING, verdictOf, type SetupGroup, type SetupRow } from './row.ts';

const isSameRow = (a: SetupRow, b: SetupRow): boolean => a.name === b.name && a.parent === b.parent;
/** A file that is missing or cannot be parsed has no settings to compare. */
const hasSettings = (rows: readonly SetupRow[], name: string | undefined): boolean =>
  rows.some(({ parent }) => parent === name);

export function withChanges(group: SetupGroup, earlier: SetupGroup | undefined): SetupGroup {
  if (!earlier) return { ...group, head: { ...group.head, isNew: true } };
  const removedFrom = (file: SetupRow): SetupRow[] =>
    earlier.rows
      .filter((old) => old.parent === file.name && hasSettings(group.rows, file.name))
      .filter((old) => !group.rows.some((row) => isSameRow(row, old)))
      .map((old) => ({ ...old, disk: plain(NOT_SET), effect: NOTHING }));
  const rows = group.rows
    .flatMap((row) => [row, ...removedFrom(row)])
    .map((row) => {
      const old = earlier.rows.find((one) => isSameRow(one, row));
      if (old) return compared(row, old);
      // All the settings of a new file are new, and would bury the file.
      if (row.parent)
        return hasSettings(earlier.rows, row.parent) ? compared(row, { ...row, disk: plain(NOT_SET) }) : row;
      return { ...row, isNew: !row.isAbsent };
    });
  return { ...group, head: compared(group.head, earlier.head), rows };
}

function compared(row: SetupRow, old: SetupRow): SetupRow {
  if (old.isAbsent) return { ...row, isNew: !row.isAbsent };
  if (row.isSummary) return row;
  const disk = old.disk.text === row.disk.text || row.error ? undefined : old.disk.text;
  const isRepaired = verdictOf(old) === 'differs' && verdictOf(row) === 'agrees' && !row.parent;
  const effect = (isRepaired && (old.state ?? old.effect.text)) || undefined;
  return disk === undefined && effect === undefined ? row : { ...row, was: { disk, effect } };
}
