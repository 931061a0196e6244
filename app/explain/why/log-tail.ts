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

export function timedTail(written: readonly { readonly at: number; readonly text: string }[]): LogTail {
  const entries = written.flatMap(({ at, text }) => logLinesOf(text.replace(/\n$/, '')).map((line) => ({ line, at })));
  const lines = entries.map(({ line }) => line);
  return Object.assign(lines, { times: entries.map(({ at }) => at) });
}

/** @param text a log that was read with timestamps */
export const timedTailOf = (text: string): LogTail =>
  timedTail(
    text.split('\n').map((stamped) => {
      const [stamp = ''] = TIMESTAMP.exec(stamped) ?? [];
      return { at: Date.parse(stamp.trim()), text: stamped.slice(stamp.length) };
    }),
  );
