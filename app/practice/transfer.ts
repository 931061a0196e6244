// A progress export is `progress.json` with two more fields, `practice` and `exams`, which older versions ignore.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { writeWhole } from '../base/files/index.ts';
import { parseJson } from '../base/files/json-file.ts';
import type { Progress } from '../course/index.ts';
import type { Exams } from './exam/exams.ts';
import { importedExams } from './exam/transfer.ts';
import { importedAttempts, type PracticeHistory } from './history.ts';

export type ExamResults = Pick<Exams, 'finished' | 'merge'>;

export interface ProgressStores {
  readonly progress: Progress;
  readonly history: PracticeHistory;
  readonly exams: ExamResults;
  /** Holds a copy of the export while it is imported. */
  readonly unfinishedImport: string;
}

export function exportProgress(progress: Progress, history: PracticeHistory, exams: ExamResults): string {
  return JSON.stringify({ ...progress.toJSON(), practice: history, exams: exams.finished }, null, 1);
}

/** A file with a bad part changes nothing. */
export function importProgress(text: string, progress: Progress, history: PracticeHistory, exams: ExamResults): void {
  const exported = parseJson(text) as { practice?: unknown; exams?: unknown } | undefined;
  const taskAttempts = importedAttempts(exported?.practice);
  const examAttempts = importedExams(exported?.exams);
  progress.importText(text);
  history.merge(taskAttempts);
  exams.merge(examAttempts);
}

/** An import writes several files. After a kill, `finishImport` repeats it, which adds nothing twice. */
export function importWhole(text: string, stores: ProgressStores): void {
  writeWhole(stores.unfinishedImport, text);
  finishImport(stores);
}

export function finishImport({ progress, history, exams, unfinishedImport }: ProgressStores): void {
  if (!existsSync(unfinishedImport)) return;
  try {
    importProgress(readFileSync(unfinishedImport, 'utf8'), progress, history, exams);
  } finally {
    rmSync(unfinishedImport, { force: true });
  }
}
