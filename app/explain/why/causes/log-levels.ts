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
const LETTER_LEVELS: Readonly<Record<string, LogLevel>> = {
  D: 'info',
  I: 'info',
  W: 'warning',
  E: 'error',
  F: 'fatal',
};

/** klog begins a line with the letter, and MongoDB has it in the field after the time. */
const LETTER_LABEL = /^([IWEF])\d{4} |^\{"t":\{[^}]*\},\s*"s":"([IWEFD])\d?"/;
/** zap's console format. Its tabs are spaces by the time that Why reads the line. */
const COLUMN_LABEL = /^(?:\d{4}-\d\d-\d\dT\S+|\d\.\d+e\+09)\s([a-z]+)\s/;
/** PostgreSQL labels routine messages so, and also a few reasons for which it then gives up. */
const POSTGRES_ROUTINE =
  /\bLOG: {2}(?!could not bind|unrecognized configuration|invalid value for parameter|syntax error in file)/;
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
  const letter = LETTER_LABEL.exec(line)?.slice(1).find(Boolean);
  if (letter) return LETTER_LEVELS[letter];
  const column = LEVELS.get(COLUMN_LABEL.exec(line)?.[1] ?? '');
  if (column) return column;
  const routine = POSTGRES_ROUTINE.exec(line);
  if (routine && isHeader(line.slice(0, routine.index), false)) return 'info';
  const field = JSON_LABEL.exec(line)?.[1];
  if (field) return LEVELS.get(field.toLowerCase());
  for (const { 1: bracketed, 2: keyed, 3: capitals, 4: word, index } of line.matchAll(LABELS)) {
    const level = LEVELS.get((bracketed ?? keyed ?? capitals ?? word!).toLowerCase());
    // "server info:" begins a message, and "initdb: warning:" does not.
    if (level && isHeader(line.slice(0, index), word !== undefined)) return level;
  }
  return undefined;
}
