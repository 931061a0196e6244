// The end of a container's log, as Why reads it.
import { showStrayReturns } from './causes/line-ends.ts';
import { plainText } from './words.ts';

export const LOG_LINES = 15;

/** `times` says when each line was written. The logs of system Pods and rehearsals have none. */
export type LogTail = readonly string[] & { readonly times?: readonly number[] };

/** A line that was indented keeps one space, because it continues the line before it. */
export const logLinesOf = (text: string): string[] =>
  showStrayReturns(text)
    .split('\n')
    .filter(plainText)
    .map((line) => (/^[ \t]/.test(line) ? ' ' : '') + plainText(line))
    .slice(-LOG_LINES);

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:]{8}\.\d{9}\S+ /;

/** @param text a log that was read with timestamps */
export function timedTailOf(text: string): LogTail {
  const entries = text.split('\n').flatMap((stamped) => {
    const [stamp = ''] = TIMESTAMP.exec(stamped) ?? [];
    return logLinesOf(stamped.slice(stamp.length)).map((line) => ({ line, at: Date.parse(stamp.trim()) }));
  });
  const lines = entries.map(({ line }) => line);
  return Object.assign(lines, { times: entries.map(({ at }) => at) });
}
