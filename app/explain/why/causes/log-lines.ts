// Which lines of a log may explain a failure. A program logs many errors that it survives.
import { shortenMessage } from '../../../base/text/shorten.ts';
import { levelOf } from './log-levels.ts';

export const NETWORK_ERROR =
  /bad address|could not resolve|can't resolve|can't find|no such host|host not found|not known|translate host name|unknown \w+ server host|refused|timed out|unreachable|(?:can't|could not|failed to|unable to) connect/i;
/** The program names something that it lacks or rejects. */
export const OWN_REASON =
  /denied|not found|no such|missing|required|not set|not permitted|read-only|in use|unknown|invalid|illegal|unexpected|unbound|syntax|\bmust\b/i;
const OTHER_ERROR =
  /error|fatal|emerg|panic|exception|traceback|cannot|can't|could not|unable|fail|WRONGPASS|forbidden|is a directory|is not simulated|\^M/i;
/** The simulator says so where a program went on without something. */
const NOTICE =
  /is not simulated\. (It has no effect|It was skipped|A stand-in|A placeholder|The model of|To reach)|^\[stand-in\](?!.*is not simulated)/;
/** PostgreSQL's entrypoint tries to set the modes of its socket and data directories, and goes on if it may not. */
const SOCKET_CHMOD = /^chmod: .*\/var\/run\/postgresql'?: /;
const DATA_CHMOD = /^chmod: .*\/var\/lib\/postgresql\b/;
/** Such an error leaves its reason to the lines about the tries. */
const GIVES_UP = /\b(giving up|gave up|retries|attempts|tries)\b/i;
const CONTINUATION = /^\s|^Caused by\b|\b(detail|hint): /i;
/** Two quoted lines must fit into one summary. */
export const QUOTE_LENGTH = 200;

const isIgnored = (line: string): boolean => NOTICE.test(line) || SOCKET_CHMOD.test(line);

export const isHarmless = (line: string): boolean => isIgnored(line) || levelOf(line) === 'info';

export const isWarning = (line: string): boolean => levelOf(line) === 'warning';

export const isLabelledError = (line: string): boolean => levelOf(line) === 'error' || levelOf(line) === 'fatal';

export const isError = (line: string): boolean =>
  !isHarmless(line) &&
  (isLabelledError(line) || [NETWORK_ERROR, OWN_REASON, OTHER_ERROR].some((pattern) => pattern.test(line)));

/** Times, counters and process ids differ from one try to the next. */
export const shapeOf = (line: string): string => line.replace(/\d+/g, '0');

export function isRepeated(line: string, lines: readonly string[]): boolean {
  return lines.filter((other) => shapeOf(other) === shapeOf(line)).length > 1;
}

/** Each line with its continuations, without the simulator's notices. */
function entriesOf(lines: readonly string[]): string[][] {
  const entries: string[][] = [];
  for (const line of lines.filter((one) => !isIgnored(one)))
    if (CONTINUATION.test(line) && entries.length > 0) entries.at(-1)!.push(line);
    else entries.push([line]);
  return entries;
}

const reportsError = (entry: string[]): boolean => !isHarmless(entry[0]!) && entry.some(isError);

/** The lines that are no warning, and continue none. */
export const withoutWarnings = (lines: readonly string[]): string[] =>
  entriesOf(lines)
    .filter(([line = '']) => !isWarning(line))
    .flat();

/** Drops what a program logged with a lower level on its way out, such as a failure to flush its traces. */
function withoutAftermath(entries: readonly string[][]): string[][] {
  const lastFatal = entries.findLastIndex(([line = '']) => levelOf(line) === 'fatal');
  const lastError = entries.findLastIndex(([line = '']) => isLabelledError(line));
  const end = lastFatal >= 0 ? lastFatal : lastError;
  return entries.filter(([line = ''], index) => end < 0 || index <= end || !(isWarning(line) || isLabelledError(line)));
}

/** The last unbroken run of errors, with their continuations. A warning counts only where no error says more. */
export function lastErrors(lines: readonly string[]): string[] {
  const entries = withoutAftermath(entriesOf(lines));
  const namesReason = entries.findLast(reportsError)?.some((line) => OWN_REASON.test(line));
  // A program that printed one warning and went on has survived it.
  const isSurvivedWarning = (entry: string[]): boolean =>
    isWarning(entry[0]!) && entry !== entries.at(-1) && !isRepeated(entry[0]!, lines);
  // A program that only says that it gives up has announced its retries between their errors.
  const isRetry = ([line = '']: string[]): boolean => !namesReason && isHarmless(line) && isRepeated(line, lines);
  const others = entries.filter((entry) => !isSurvivedWarning(entry) && !isRetry(entry));
  const upToError = others.slice(0, others.findLastIndex(reportsError) + 1);
  const run = upToError.slice(upToError.findLastIndex((entry) => !reportsError(entry)) + 1).flat();
  const errors = withoutWarnings(run);
  const last = errors.at(-1);
  if (last === undefined || (GIVES_UP.test(last) && !namesReason && !NETWORK_ERROR.test(last))) return run;
  return errors.filter((line) => !DATA_CHMOD.test(line) || errors.some(isAboutOwner) || line === last);
}

const isAboutOwner = (line: string): boolean => !DATA_CHMOD.test(line) && /permi|owner/i.test(line);

/** The errors with which a log ends. Empty if the program went on to print something else than a lesser error. */
export function finalErrors(lines: readonly string[]): string[] {
  const errors = lastErrors(lines);
  const entries = entriesOf(lines);
  const after = entries.slice(entries.findLastIndex((entry) => entry.at(-1) === errors.at(-1)) + 1);
  return after.every(reportsError) ? errors : [];
}

/** What still troubles a program that runs: the errors that come back, and those that it is stuck at. */
export function lastingErrors(lines: readonly string[]): string[] {
  const final = finalErrors(lines);
  const lasting = lines.filter((line) => final.includes(line) || (isError(line) && isRepeated(line, lines)));
  const errors = withoutWarnings(lasting);
  return errors.length > 0 ? lasting.filter((line) => errors.includes(line) || final.includes(line)) : lasting;
}

/** A few lines as evidence. The end of a long message may have lost its subject, so they begin no later than it. */
export function excerptOf(lines: readonly string[], errors: readonly string[]): string[] {
  const fromEnd = Math.max(3, entriesOf(errors).at(-1)?.length ?? 0);
  return (errors.length > 1 ? errors : lines).slice(-fromEnd).slice(0, 3);
}

/** A sentence that quotes the last of these errors, and the log's last line if that is another. */
export function lastWordsOf(
  lines: readonly string[],
  errors: readonly string[],
  hasGivenUp: boolean,
): string | undefined {
  const error = entriesOf(errors).at(-1)?.find(isError)?.trim();
  const last = entriesOf(lines).flat().at(-1)?.trim();
  if (!last) return undefined;
  if (!error || last === error) return `${hasGivenUp ? 'Its log says' : 'Its log ends with'}: ${last}`;
  return `Its log says: ${shortenMessage(error, QUOTE_LENGTH)} (last line: ${shortenMessage(last, QUOTE_LENGTH)})`;
}
