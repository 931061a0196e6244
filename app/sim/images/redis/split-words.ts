const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
/** A quote may open inside a word, and must end it. */
const WORD = /([^ \t\r\n"']*)(?:"((?:[^"\\]|\\.)*)"|'((?:\\'|\\(?!')|[^'\\])*)')?(?:[ \t\r\n]+|$)/sy;

/** The words of a line typed by hand. Undefined: its quotes are unbalanced. models sds.c: sdssplitargs */
export function splitWords(text: string): string[] | undefined {
  const line = text.replace(/^[ \t\r\n]+/, '');
  const words: string[] = [];
  for (WORD.lastIndex = 0; WORD.lastIndex < line.length;) {
    const match = WORD.exec(line);
    if (!match) return undefined;
    const [, bare = '', doubleQuoted = '', singleQuoted = ''] = match;
    words.push(bare + doubleQuoted.replace(/\\(x[\da-fA-F]{2}|.)/gs, unescaped) + singleQuoted.replaceAll("\\'", "'"));
  }
  return words;
}

function unescaped(_: string, escape: string): string {
  return escape.length > 1 ? String.fromCharCode(Number.parseInt(escape.slice(1), 16)) : (ESCAPES[escape] ?? escape);
}

/** One word, as {@link splitWords} reads it. models sds.c: sdscatrepr */
export function quoted(text: string): string {
  const escapes: Readonly<Record<string, string>> = {
    '\\': '\\\\',
    '"': '\\"',
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\u0007': '\\a',
    '\b': '\\b',
  };
  return `"${text.replace(/[^ !#-[\]-~]/g, (character) => escapes[character] ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;
}
