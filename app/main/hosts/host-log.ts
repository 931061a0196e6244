import { createInterface } from 'node:readline';
import type { Log } from '../../base/log/index.ts';

/** How `stderrLog` begins an entry. */
const LEVEL = /^(info|warn|error): /;

/**
 * Copies a host's standard error to the log. An entry keeps its level, and the indented lines of its stack.
 * A line without a level comes from Node.js or Chromium, and is a warning: if it is fatal, the exit code is the error.
 */
export function copyToLog(stderr: NodeJS.ReadableStream, host: string, log: Log): void {
  let lines: string[] = [];
  function flush(): void {
    if (lines.length === 0) return;
    const entry = lines.join('\n');
    lines = [];
    const level = (LEVEL.exec(entry)?.[1] ?? 'warn') as keyof Log;
    log[level](`${host}: ${entry.replace(LEVEL, '')}`);
  }
  createInterface(stderr).on('line', (line) => {
    if (!/^\s/.test(line)) flush();
    lines.push(line);
    // An entry is written in one piece, so its lines arrive together.
    queueMicrotask(flush);
  });
}
