import { FileError } from '../../linux/filesystem/filesystem.ts';
import { ask } from '../../linux/processes/ask.ts';
import type { Process } from '../../linux/processes/process.ts';
import { isBusybox, toolName } from './input.ts';
import { misused } from './usage.ts';

/** Runs a file operation and words its failure: `words` is what coreutils puts before the reason. */
export function guarded(
  process: Process,
  name: string,
  words: string,
  action: () => void,
  busyboxWords?: string,
): number {
  try {
    action();
    return 0;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    process.error(`${toolName(process)}: ${isBusybox(process) ? (busyboxWords ?? name) : words}: ${error.message}\n`);
    return 1;
  }
}

export const missing = (process: Process, operand = 'missing operand'): number => misused(process, operand);

export function there(process: Process, path: string): boolean {
  try {
    process.world.files.lstat(path);
    return true;
  } catch {
    return false;
  }
}

/** The question of `-i`. */
export async function agrees(process: Process, question: string): Promise<boolean> {
  process.error(`${toolName(process)}: ${question}? `);
  return (await ask(process, ''))?.startsWith('y') ?? false;
}

/** Of flags that contradict each other, the last one counts. */
export const lastOf = (flags: ReadonlySet<string>, letters: string): string | undefined =>
  [...flags].findLast((flag) => letters.includes(flag));
