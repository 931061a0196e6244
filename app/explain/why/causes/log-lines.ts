// Which lines of a log may explain a failure. A program logs many errors that it survives.
import { shortenMessage } from '../../../base/text/shorten.ts';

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

const LEVELS = 'trace|debug|info|notice|note|warn|warning|error|crit|emerg|fatal|panic';
/** `[notice]`, `[core:notice]`, `level=info`, `"level":"info"`, or `info:` as a word of its own. */
const LABEL = `(?:\\[(?:\\w+:)?|\\b(?:level|severity)"?[=:] ?"?)(${LEVELS})\\b|(?<!\\S)(${LEVELS})(?=: )`;
/** `INFO` as a word of its own, or the letter that starts a line of klog. */
const CAPITAL_LABEL = `(?<![^\\s|])(${LEVELS.toUpperCase()})(?![^\\s|:])|^([IWEF])\\d{4} `;
const LABELS = [new RegExp(LABEL, 'i'), new RegExp(CAPITAL_LABEL)];
const CONTINUATION = /^\s|^Caused by\b|\b(detail|hint): /i;
/** Two quoted lines must fit into one summary. */
const QUOTE_LENGTH = 200;

/** The first label counts, because the message after it may quote another. */
function levelOf(line: string): string {
  const [first] = LABELS.map((label) => label.exec(line))
    .filter((match) => match !== null)
    .sort((a, b) => a.index - b.index);
  return (first?.[1] ?? first?.[2] ?? '').toLowerCase();
}

export const isHarmless = (line: string): boolean =>
  NOTICE.test(line) || /^(trace|debug|info|notice|note|i)$/.test(levelOf(line));

export const isError = (line: string): boolean =>
  !isHarmless(line) && [NETWORK_ERROR, OWN_REASON, OTHER_ERROR].some((pattern) => pattern.test(line));

/** Times, counters and process ids differ from one try to the next. */
export function isRepeated(line: string, lines: readonly string[]): boolean {
  const shapeOf = (one: string): string => one.replace(/\d+/g, '0');
  return lines.filter((other) => shapeOf(other) === shapeOf(line)).length > 1;
}

/** Each line with its continuations, without the simulator's notices. */
function entriesOf(lines: readonly string[]): string[][] {
  const entries: string[][] = [];
  for (const line of lines.filter((one) => !NOTICE.test(one)))
    if (CONTINUATION.test(line) && entries.length > 0) entries.at(-1)!.push(line);
    else entries.push([line]);
  return entries;
}

const reportsError = (entry: string[]): boolean => !isHarmless(entry[0]!) && entry.some(isError);

/** The last unbroken run of errors, with their continuations. */
export function lastErrors(lines: readonly string[]): string[] {
  const entries = entriesOf(lines);
  const namesReason = entries.findLast(reportsError)?.some((line) => OWN_REASON.test(line));
  // A program that printed one warning and went on has survived it.
  const isSurvivedWarning = (entry: string[]): boolean =>
    /^w/.test(levelOf(entry[0]!)) && entry !== entries.at(-1) && !isRepeated(entry[0]!, lines);
  // A program that only says that it gives up has announced its retries between their errors.
  const isRetry = ([line = '']: string[]): boolean => !namesReason && isHarmless(line) && isRepeated(line, lines);
  const others = entries.filter((entry) => !isSurvivedWarning(entry) && !isRetry(entry));
  const upToError = others.slice(0, others.findLastIndex(reportsError) + 1);
  return upToError.slice(upToError.findLastIndex((entry) => !reportsError(entry)) + 1).flat();
}

/** The errors with which a log ends. Empty if the program went on to print something else. */
export function finalErrors(lines: readonly string[]): string[] {
  const errors = lastErrors(lines);
  return errors.at(-1) === entriesOf(lines).flat().at(-1) ? errors : [];
}

/** What still troubles a program that runs: the errors that come back, and those that it is stuck at. */
export function lastingErrors(lines: readonly string[]): string[] {
  const final = finalErrors(lines);
  return lines.filter((line) => final.includes(line) || (isError(line) && isRepeated(line, lines)));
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
