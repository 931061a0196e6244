import { isCollection, visit } from 'yaml';
import { keyName, parseDocuments } from './manifest.ts';

export interface TextMistake {
  readonly offset: number;
  readonly message: string;
}

const OTHER_SPACE = /[\u00a0\u2000-\u200a\u202f\u205f\u3000]/;
/** After a dash or a key, before a colon, or at the end of a value. Inside a value it may be meant. */
const MISPLACED_SPACE = new RegExp(
  String.raw`(?<=^[ -]*(?:[\w./-]+:? *)?)${OTHER_SPACE.source}|(?<=^[^#"'\n]*)${OTHER_SPACE.source} *$`,
  'm',
);

function spaceMessage(space: string | undefined): string {
  const what = space === '\u3000' ? 'full-width' : 'non-breaking';
  return `Replace this ${what} space with a plain one. YAML reads it as a letter.`;
}

/** Mistakes in the text that a parser reports in confusing words, or reads as something else. */
const TEXT_MISTAKES: readonly (readonly [RegExp, string | typeof spaceMessage])[] = [
  [
    /^\S+ created(?: \((?:server )?dry run\))?$/m,
    "This is kubectl's message, not a manifest. Generate the file again with --dry-run=client -o yaml.",
  ],
  [/^ *\t/m, 'This line is indented with a tab. YAML allows only spaces.'],
  [
    /^[ \u00a0]*\u00a0/m,
    'This line is indented with non-breaking spaces, which come from copying a web page. Type plain spaces.',
  ],
  [MISPLACED_SPACE, spaceMessage],
  [/(?<=^[ -]*[\w./-]+)\uff1a/m, 'This is a full-width colon. Type a plain one, and a space after it.'],
  [/^[ -]*\w+: \[?[“‘]/m, 'This line has curly quotes, and YAML knows only straight ones.'],
  [/^```/m, 'The line with ``` is Markdown. Remove it, and the one at the end.'],
  [/^ *:(?:wq?|q|x)!? *$/m, 'This line is a command of vim, typed as text. Remove it.'],
  [/^ *[*•] \w+:/m, 'A list item starts with "- ", not with a bullet.'],
  [
    /^(?:apiVersion|kind): *(?:[\d.]+ *)?$/m,
    'apiVersion and kind need a value such as v1 or apps/v1, and Pod or Deployment.',
  ],
  [/(?<=^metadata:\n(?: .*\n)*) {2}name: *$(?!\n {3})/m, 'The name is empty.'],
  [/^ *\/\//m, 'A YAML comment starts with #, not with //.'],
  [/^ +(?:\.{3}|…) *$/m, 'The dots stand for lines that an example left out. Remove them, or write those lines.'],
  [/^(?:\$ |kubectl |cat <<|EOF$)/m, 'This line belongs to a shell command, not to the manifest. Remove it.'],
  [/^(?:--|-{4,}|[–—]-*) *$/m, 'Objects are separated by exactly three dashes: ---.'],
  [/^ +--- *$/m, 'The --- between objects must start in the first column.'],
  [
    /^- (?:apiVersion|kind):/m,
    'A manifest is not a list. Remove the dash and the indentation, and separate objects with ---.',
  ],
  [
    /^services:\n +[\w-]+:/m,
    'This is a Docker Compose file, which Kubernetes cannot read. Each service needs a Deployment and a Service.',
  ],
  [/^[ -]*image: [\w./-]+: \S/m, 'An image has no space before its tag, as in nginx:1.27.'],
  [/^ *\{\{|: \{\{/m, 'This is a template, which Helm must render before the cluster can read it.'],
  [/^[ -]*[A-Za-z]+:[\w"'](?!.*: )/m, 'A space is missing after the colon. YAML needs "key: value".'],
  [/^ *-[A-Za-z]+:/m, 'A space is missing after the dash. A list item starts with "- ".'],
  [/(?<=env:\n) *- \w+=/, 'A variable is two lines, "- name: NAME" and "value: VALUE", not NAME=VALUE.'],
  [
    /(?<=^ *env:\n) *(?:- )?[A-Z][A-Z\d_]+: |^ *(?:env: +[[{"']*[A-Z][A-Z\d_]+|environment:$)/m,
    'Variables go under "env:". Each is two lines below it: "- name: NAME", then "value: VALUE" in the column of "name".',
  ],
  [/^ *---\w/m, 'A space is missing after the first dash, which starts the list item.'],
  [/^ *-- +\w/m, 'A list item starts with one dash and a space. Dashes of the value come after that: "- --flag".'],
  [
    /(?<=^ *- name: .*\n) *- value: /m,
    'Remove this dash, so that "value" lines up with "name". Each dash starts a new item.',
  ],
  [
    /^metadata:\n(?:\S.*\n)*spec:(?:\n\S.*)+\s*(?![^])/m,
    'No line is indented. Indent each field by two spaces more than the field that it belongs to.',
  ],
  [/^ *(?:- *)?[A-Za-z]+ ?= ?\S/m, 'YAML needs a colon here, not an equals sign. Write "key: value".'],
  [/^[ -]*\w+: \*[\s/]/m, 'A value that starts with * needs quotes.'],
  [/^[ -]*\w+: [@`%]/m, 'A value that starts with @, % or a backtick needs quotes.'],
  [
    /^[ -]*\w+: [|>][+-]? +[^\s#]/m,
    'After | or >, the text starts on the next line. If the sign is part of the value, use quotes.',
  ],
  [/^[ -]*\w+: (?:"[^"\n]*|'[^'\n]*)$/m, 'The quote on this line is never closed.'],
  [/^[ -]*\w+: [\w.-]+, \w+: /m, 'Each "key: value" goes on a line of its own, with no comma.'],
  [/^[ -]*(?:name|app|image): [\w.:-]+ +[a-z]\w*: /m, 'Each "key: value" goes on a line of its own.'],
  [/^[ -]*[A-Za-z]+;(?: \S+)? *$/m, 'YAML needs a colon here, not a semicolon: "key: value".'],
  [
    /^ *\w+:?[ \t]+<(?:integer|string|boolean)>/m,
    'The word in <> is the type of the field. Write "key: value", with your value.',
  ],
  [
    /^ *\w*[lL]abels: \{? *[\w./-]+=/m,
    'YAML needs a colon here, not an equals sign. Put each "key: value" on a line of its own below, indented.',
  ],
  [
    /^ *(?:metadata|spec|selector|template|labels|matchLabels|annotations|env): (?:- )?[\w./-]+:(?: |$)/m,
    'A field inside another starts a new line, indented deeper. Break this line after the first colon.',
  ],
  [/^[ -]*[A-Za-z]+::/m, 'The key has two colons. YAML needs one: "key: value".'],
  [
    /^[ -]*\w+:(?: *| \d+| \{\})[,;] *$(?![^{]*^ *\})/m,
    'A line of YAML does not end in a comma or a semicolon. Remove it.',
  ],
  [/^[ -]*\w+: [^\s"'{[|>#][^\n#]*: /m, 'A value that contains ": " needs quotes.'],
];

/** Script and configuration text inside a manifest follows other rules. */
const withoutBlockScalars = (text: string): string =>
  text.replaceAll(/(?<=^( *)\S.*[|>][+-]?\n)(?:\1 .*\n|\n)+/gm, (block) => block.replaceAll(/./g, ' '));

const FREE_TEXT = /^(args|command|annotations|data|stringData)$/;

/** In YAML that parses, these fields may hold any text, so `- redis:6379` is no missing space. */
function withoutFreeText(text: string): string {
  let masked = text;
  for (const document of parseDocuments(text).filter(({ errors }) => errors.length === 0)) {
    visit(document, {
      Pair(_, { key, value }) {
        if (!FREE_TEXT.test(keyName(key)) || !isCollection(value) || !value.range) return;
        const [from, to] = value.range;
        masked = masked.slice(0, from) + masked.slice(from, to).replaceAll(/./g, ' ') + masked.slice(to);
      },
    });
  }
  return masked;
}

const masked = (text: string): string => withoutBlockScalars(withoutFreeText(text));

export function unindentedText(text: string): TextMistake | undefined {
  const offset = text.search(/(?<=^( *)[\w.-]+: [|>][+-]?\n)(?!\1 | *[\w.-]+:(?: |$)) *\S/m);
  return offset < 0 ? undefined : { offset, message: 'The text after | must be indented deeper than its key.' };
}

/** It also hides in YAML that parses, as part of a name or a value. */
export function noBreakSpace(text: string): TextMistake | undefined {
  const offset = OTHER_SPACE.test(text) ? masked(text).search(MISPLACED_SPACE) : -1;
  return offset < 0 ? undefined : { offset, message: spaceMessage(text[offset]) };
}

export function mistypedLine(text: string): TextMistake | undefined {
  const fields = masked(text);
  for (const [pattern, message] of TEXT_MISTAKES) {
    const offset = fields.search(pattern);
    if (offset >= 0) return { offset, message: typeof message === 'string' ? message : message(text[offset]) };
  }
  return undefined;
}

/** A word alone, or a word and a value. */
const WITHOUT_COLON = /^ *(?:- +)?[A-Za-z][\w./-]*(?= *$| +\S+ *$)/gm;

/** The text with a colon added, for each line that may be a field without one. */
export function withColonAdded(text: string): { offset: number; repaired: string }[] {
  return [...withoutBlockScalars(text).matchAll(WITHOUT_COLON)].map(({ 0: key, index }) => ({
    offset: index,
    repaired: `${text.slice(0, index + key.length)}:${text.slice(index + key.length)}`,
  }));
}
