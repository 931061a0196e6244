// Tells a program that waits from one that is only slow. Linux shows the difference in /proc.
import { existsSync, readdirSync, readFileSync } from 'node:fs';

export const canSeeProcesses = existsSync(`/proc/self/task/${process.pid}/children`);

/**
 * Undefined while a thread of the process or of a descendant runs or waits for a core. Otherwise, a text that changes
 * as soon as one of them has run again.
 */
export function sleepOf(pid: number): string | undefined {
  try {
    const threads: string[] = [];
    const processes = [String(pid)];
    for (const one of processes) {
      for (const thread of readdirSync(`/proc/${one}/task`)) {
        const status = readFileSync(`/proc/${one}/task/${thread}/status`, 'latin1');
        if (!/^State:\s+[SZT]/m.test(status)) return undefined;
        threads.push(`${thread} ${/^voluntary_ctxt_switches:.*/m.exec(status)?.[0]}`);
        processes.push(...(readFileSync(`/proc/${one}/task/${thread}/children`, 'latin1').match(/\d+/g) ?? []));
      }
    }
    return threads.join();
  } catch {
    // One has just ended, so its parent has work to do.
    return undefined;
  }
}
