// What all benchmarks share. Each is a program of its own: `main(run)` prints its figures as one JSON object, the last line.
import { openSync, readFileSync, readSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';

/** Figures by name; the unit is in the name: `startMs`, `getPerSecond`, `rssMb`. */
export type Figures = Readonly<Record<string, number>>;

export function main(run: () => Promise<Figures>): void {
  run().then(
    (figures) => {
      process.stdout.write(`${JSON.stringify(figures)}\n`);
      process.exit(0);
    },
    (error: unknown) => {
      process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
      process.exit(1);
    },
  );
}

export const now = (): number => performance.now();

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)]!;
}

export function rounded(value: number, digits = 1): number {
  return Number(value.toFixed(digits));
}

/** Megabytes that a process holds in memory now, as the kernel counts them. Linux. */
export function rssMb(pid: number | 'self' = 'self'): number {
  const kilobytes = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return rounded(Number(kilobytes) / 1024, 0);
}

/** Seconds of processor time that a process has used so far. Linux. */
export function cpuSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

export interface Timed<T> {
  readonly result: T;
  readonly ms: number;
  /** For how long nothing else had its turn, at most: others' work on this machine counts, too. */
  readonly longestStallMs: number;
  /** Processor time of the whole process, V8's own threads included. */
  readonly cpuMs: number;
  /** The most that the main thread worked in one go: what a stall is by itself, on a machine that has nothing else to do. */
  readonly longestTurnMs: number;
}

const RESOLUTION_MS = 5;

/** Times `body`, its work, and the longest time for which it kept the event loop from anything else. */
export async function timed<T>(body: () => Promise<T>): Promise<Timed<T>> {
  const delay = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  delay.enable();
  let [last, longestTurn] = [mainThreadMs(), 0];
  // It gets its turn between two others, and within the resolution at the earliest.
  const ticks = setInterval(() => {
    const worked = mainThreadMs();
    longestTurn = Math.max(longestTurn, worked - last - RESOLUTION_MS);
    last = worked;
  }, RESOLUTION_MS);
  const [startedAt, before] = [now(), process.cpuUsage()];
  const result = await body();
  const [ms, { user, system }] = [now() - startedAt, process.cpuUsage(before)];
  clearInterval(ticks);
  delay.disable();
  return {
    result,
    ms: rounded(ms),
    longestStallMs: rounded(Math.max(0, delay.max / 1e6 - RESOLUTION_MS)),
    cpuMs: rounded((user + system) / 1000, 0),
    longestTurnMs: rounded(longestTurn),
  };
}

const line = Buffer.alloc(64);
let schedstat: number | undefined;

/** Processor time that the main thread has used so far. Linux. Asked for two hundred times a second, so the file stays open. */
function mainThreadMs(): number {
  schedstat ??= openSync(`/proc/self/task/${process.pid}/schedstat`, 'r');
  return Number.parseInt(line.toString('latin1', 0, readSync(schedstat, line, 0, line.length, 0)), 10) / 1e6;
}

/** Within this time after a burst of work, V8 compacts its heaps and returns memory, which takes a second of processor time. */
export const RESTED_AFTER_MS = 60_000;
