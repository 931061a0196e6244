import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Process } from './processes.ts';
import { programName } from './prompt-programs.ts';

/** What a guarded shell wrote at its last prompt. */
export interface GuardReport {
  /** Set if the learner has chosen another one than the lab's. */
  readonly kubeconfig: string | undefined;
}

/** Undefined if the process wrote none, or has become another program since. */
export function readReport(folder: string, { pid, words }: Process): GuardReport | undefined {
  try {
    const [shell, kubeconfig] = readFileSync(path.join(folder, String(pid)), 'utf8').split('\n');
    return shell === programName(words[0]) ? { kubeconfig: kubeconfig || undefined } : undefined;
  } catch {
    return undefined;
  }
}
