import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** As ps prints it: `S` sleeps, `T` is suspended, and `+` has the keyboard of its terminal. */
  readonly state: string;
  readonly words: readonly string[];
}

const COLUMNS = ['pid', 'ppid', 'pgid', 'stat', 'args'];
/** Some programs have arguments of a megabyte. */
const MOST_BYTES = 64 * 2 ** 20;

/** Undefined where there is no ps, as on Windows. */
export async function readProcesses(platform: string): Promise<Process[] | undefined> {
  if (platform === 'win32') return undefined;
  const args = ['-A', '-ww', ...COLUMNS.flatMap((column) => ['-o', `${column}=`])];
  const listed = await promisify(execFile)('ps', args, { maxBuffer: MOST_BYTES }).catch(() => undefined);
  return listed && parseProcesses(listed.stdout);
}

export function parseProcesses(text: string): Process[] {
  return text
    .trim()
    .split('\n')
    .map((line) => {
      const [pid, parent, group, state = '', ...words] = line.trim().split(/\s+/);
      return { pid: Number(pid), parent: Number(parent), group: Number(group), state, words };
    });
}

/** These processes and all that they have started. */
export function withDescendants(pids: readonly number[], all: readonly Process[]): Process[] {
  const found = new Set(all.filter(({ pid }) => pids.includes(pid)));
  // A Set's iteration reaches what is added meanwhile.
  for (const { pid } of found) for (const other of all) if (other.parent === pid) found.add(other);
  return [...found];
}
