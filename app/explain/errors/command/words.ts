/** A word of a command line. It keeps its place, so that a fix changes nothing but the mistake. */
export interface Word {
  /** Without its quotes. Variables and substitutions are not expanded. */
  readonly text: string;
  readonly raw: string;
  readonly start: number;
  readonly end: number;
}

/** One program with its arguments: what stands between `|`, `;` and `&&`. */
export interface SimpleCommand {
  readonly words: readonly Word[];
  /** The files after `<` and `>`, and assignments before the program. */
  readonly others: readonly Word[];
}

/** A backslash before a letter stays, because it separates the folders of a Windows path. */
const PIECE = String.raw`'[^']*'?|"(?:\\[^]|[^"\\])*"?|\$\([^)]*\)?|\\[^\w.]|[^\s|;&<>'"]`;
const TOKEN = new RegExp(String.raw`(\\\n|#.*)|(\d?>&\d)|(\d?[<>]+-?)|([|;&\n])|(?:${PIECE})+`, 'g');
const HERE_DOCUMENT = /(?<=<<-?\s*['"]?(\w+)['"]?.*\n)[^]*?(?=^\s*\1\s*$)/m;

const unquote = (raw: string): string =>
  raw.replaceAll(
    /'([^']*)'?|"((?:\\[^]|[^"\\])*)"?|\\([^\w.])/g,
    (_, single?: string, double?: string, escaped?: string) =>
      single ?? double?.replaceAll(/\\(["\\$])/g, '$1') ?? escaped ?? '',
  );

/** The text between `<<EOF` and `EOF`. */
export function hereDocument(line: string): string | undefined {
  return HERE_DOCUMENT.exec(line)?.[0];
}

/** Reads as far as it can: the lines that matter here are often the ones that a shell refuses. */
export function parseCommandLine(line: string, offset = 0): SimpleCommand[] {
  const newCommand = (): { words: Word[]; others: Word[] } => ({ words: [], others: [] });
  let current = newCommand();
  const commands: SimpleCommand[] = [current];
  const substitutions: SimpleCommand[] = [];
  let isRedirect = false;
  const tokens = line.slice(0, HERE_DOCUMENT.exec(line)?.index).matchAll(TOKEN);
  for (const { 0: raw, 1: ignored, 2: duplication, 3: redirect, 4: separator, index } of tokens) {
    if (ignored || duplication) continue;
    if (separator) commands.push((current = newCommand()));
    else if (!redirect) {
      const start = offset + index;
      const word = { text: unquote(raw), raw, start, end: start + raw.length };
      const isAssignment = current.words.length === 0 && /^\w+=/.test(raw);
      (isRedirect || isAssignment ? current.others : current.words).push(word);
      const inner = /(?<=\$\()[^)]*/.exec(raw);
      if (inner && offset === 0) substitutions.push(...parseCommandLine(inner[0], start + inner.index));
    }
    isRedirect = redirect !== undefined;
  }
  return [...substitutions, ...commands].filter(({ words }) => words.length > 0);
}
