// Marks what has changed on a node since an earlier look.
import { isTrouble, plain } from '../words.ts';
import { NOT_SET, NOTHING, type SetupGroup, type SetupRow } from './row.ts';

const isSameRow = (a: SetupRow, b: SetupRow): boolean => a.name === b.name && a.parent === b.parent;
const hasFile = (rows: readonly SetupRow[], name: string | undefined): boolean =>
  rows.some((row) => row.name === name && row.disk.tone === 'plain');

export function withChanges(group: SetupGroup, earlier: SetupGroup | undefined): SetupGroup {
  if (!earlier) return { ...group, head: { ...group.head, isNew: true } };
  const removedFrom = (file: SetupRow): SetupRow[] =>
    earlier.rows
      .filter((old) => old.parent === file.name && file.disk.tone === 'plain')
      .filter((old) => !group.rows.some((row) => isSameRow(row, old)))
      .map((old) => ({ ...old, disk: plain(NOT_SET), effect: NOTHING }));
  const rows = group.rows
    .flatMap((row) => [row, ...removedFrom(row)])
    .map((row) => {
      const old = earlier.rows.find((one) => isSameRow(one, row));
      if (old) return compared(row, old);
      // All the settings of a new file are new, and would bury the file.
      if (row.parent) return hasFile(earlier.rows, row.parent) ? compared(row, { ...row, disk: plain(NOT_SET) }) : row;
      return { ...row, isNew: row.disk.tone !== 'quiet' };
    });
  return { ...group, head: compared(group.head, earlier.head), rows };
}

function compared(row: SetupRow, old: SetupRow): SetupRow {
  if (old.disk.tone === 'quiet') return { ...row, isNew: row.disk.tone !== 'quiet' };
  if (row.isSummary) return row;
  const disk = old.disk.text === row.disk.text ? undefined : old.disk.text;
  const isRepaired = isTrouble(old.effect) && !isTrouble(row.effect) && !old.isUnderway && !row.parent;
  // What follows a comma said what was wrong with that state.
  const effect = isRepaired ? old.effect.text.split(',')[0] : undefined;
  return disk === undefined && effect === undefined ? row : { ...row, was: { disk, effect } };
}
