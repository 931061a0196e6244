import { appendFileSync } from 'node:fs';

/**
 * For the test cache: lists the folders of the chapters that are used in the file that `ORRERY_CHAPTER_LOG` names.
 * The file is created at once, so that a run that used no chapter differs from one that kept no log.
 */
export function chapterLog({ ORRERY_CHAPTER_LOG: file }: NodeJS.ProcessEnv): ((folder: string) => void) | undefined {
  if (!file) return undefined;
  appendFileSync(file, '');
  return (folder) => appendFileSync(file, `${folder}\n`);
}
