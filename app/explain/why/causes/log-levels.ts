// The level with which a logger has labelled a line. The same words inside a message are no label.

export type LogLevel = 'info' | 'warning' | 'error' | 'fatal';

/** The numbers are those of pino and bunyan. */
const NAMES: Readonly<Record<LogLevel, string>> = {
  info: 'trace|debug|dbg|info|inf|notice|note|10|20|30',
  warning: 'warn|warning|wrn|40',
  error: 'error|erro|err|severe|50',
  fatal: 'fatal|fata|ftl|crit|critical|emerg|panic|60',
};
const LEVELS = new Map(
  Object.entries(NAMES).flatMap(([level, names]) => names.split('|').map((name) => [name, level as LogLevel])),
);
const KLOG_LEVELS: Readonly<Record<string, LogLevel>> = { I: 'info', W: 'warning', E: 'error', F: 'fatal' };

/** Inside a string, these quotes would be escaped. */
const JSON_LABEL = /^\s*\{(?:.*?,)??\s*"(?:level|levelname|log\.level|severity)": ?"?(\w+)/i;
/** `[notice]`, `[core:notice]`, `level=info`, `INFO`, or `info:`. */
const LABELS =
  /\[(?:\w+:)?([A-Za-z]+) *\]|\b(?:level|lvl|severity)[=:] ?"?([A-Za-z]+)|(?<![^\s|[])([A-Z]+)(?![^\s|:[\]])|(?<!\S)([A-Za-z]+)(?=: )/g;
/** What loggers print before a label: brackets, `key=value`, columns, times and ids. */
const HEADER_FIELDS =
  /\[[^\]]*\]|\([^)]*\)|(?<!\S)(?:[\w.]+=(?:"(?:\\.|[^"\\])*"|[^\s"]*)|\S+ +[-|](?= )|[^\s"']*\d[^\s"']*)/g;
const DATE_WORDS = /\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|[AP]M|UTC|GMT)\b/g;
const COMPLAINT = /^(invalid|unknown|missing|unexpected|unsupported|bad|no)$/i;

/** Besides its fields, a header has at most the name of a program or logger. */
function isHeader(text: string, needsColon: boolean): boolean {
  const rest = text.replace(HEADER_FIELDS, ' ').replace(DATE_WORDS, ' ');
  const [name, ...more] = rest.split(' ').filter((word) => /[a-z"']/i.test(word));
  if (name === undefined) return true;
  if (more.length > 0 || /["']/.test(name) || COMPLAINT.test(name)) return false;
  return !needsColon || name.endsWith(':');
}

export function levelOf(line: string): LogLevel | undefined {
  const letter = /^([IWEF])\d{4} /.exec(line)?.[1];
  if (letter) return KLOG_LEVELS[letter];
  const field = JSON_LABEL.exec(line)?.[1];
  if (field) return LEVELS.get(field.toLowerCase());
  for (const { 1: bracketed, 2: keyed, 3: capitals, 4: word, index } of line.matchAll(LABELS)) {
    const level = LEVELS.get((bracketed ?? keyed ?? capitals ?? word!).toLowerCase());
    // "server info:" begins a message, and "initdb: warning:" does not.
    if (level && isHeader(line.slice(0, index), word !== undefined)) return level;
  }
  return undefined;
}
