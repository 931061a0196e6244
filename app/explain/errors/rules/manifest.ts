import { isCollection, isScalar, visit } from 'yaml';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { keyName, kindOf, manifestsOf, parseDocuments, positionAt } from '../../../contracts/manifest/manifest.ts';
import { findProblems } from '../../../contracts/manifest/problems.ts';
import type { Failure, Rule } from '../failure.ts';
import { fieldPaths } from '../field-paths.ts';
import { indentationAdvice } from '../indentation.ts';
import { listOf, withArticle } from '../wording.ts';
import { helpAt, manifestSources, type ManifestSource } from '../manifest-sources.ts';
import { closest } from '../../../base/text/similar.ts';

const UNREADABLE = /error converting YAML|error parsing|failed to parse|invalid Yaml document separator/;
const REJECTED =
  /cannot unmarshal|unknown field|unrecognized type|error validating|no matches for kind|cannot be handled as|unable to decode|resource name may not be empty|cannot restore|field not declared in schema|failed to create typed patch|error when (?:applying|creating) patch|must be of type|expected a (?:slice|map)|invalid object to validate/;

/** Mistakes in the text that a parser reports in confusing words, or reads as something else. */
const TEXT_MISTAKES: readonly (readonly [RegExp, string])[] = [
  [
    /^\S+ created(?: \((?:server )?dry run\))?$/m,
    "This is kubectl's message, not a manifest. Generate the file again with --dry-run=client -o yaml.",
  ],
  [/^ *\t/m, 'This line is indented with a tab. YAML allows only spaces.'],
  [
    /^[ \u00a0]*\u00a0/m,
    'This line is indented with non-breaking spaces, which come from copying a web page. Type plain spaces.',
  ],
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
  [/^ *(?:- *)?[A-Za-z]+ ?= ?\S/m, 'YAML needs a colon here, not =: "key: value".'],
  [/^[ -]*\w+: \*[\s/]/m, 'A value that starts with * needs quotes.'],
  [/^[ -]*\w+: [@`%]/m, 'A value that starts with @, % or a backtick needs quotes.'],
  [
    /^[ -]*\w+: [|>][+-]? +[^\s#]/m,
    'After | or >, the text starts on the next line. If the sign is part of the value, use quotes.',
  ],
  [/^[ -]*\w+: (?:"[^"\n]*|'[^'\n]*)$/m, 'The quote on this line is never closed.'],
  [/^[ -]*\w+: [\w.-]+, \w+: /m, 'Each "key: value" goes on a line of its own, with no comma.'],
  [/^ *[A-Za-z]+; \S+$/m, 'YAML needs a colon here, not a semicolon: "key: value".'],
  [/^[ -]*\w+: [^\s"'{[|>#][^\n#]*: /m, 'A value that contains ": " needs quotes.'],
];

/** The line above, the indentation, and the word after the key. */
const WITHOUT_COLON = /(?<=^(.*)\n)( *)[A-Za-z]+( +[^\s:#]+)? *$/gm;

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

async function textMistake(failure: Failure, source: ManifestSource): Promise<CommandHelp | undefined> {
  const text = withoutBlockScalars(UNREADABLE.test(failure.output) ? source.text : withoutFreeText(source.text));
  const unindented = source.text.search(/(?<=^( *)[\w.-]+: [|>][+-]?\n)(?!\1 | *[\w.-]+:(?: |$)) *\S/m);
  if (unindented >= 0)
    return helpAt(failure, source, unindented, 'The text after | must be indented deeper than its key.');
  const dashless = (await findProblems(source.text, failure.around.schemas)).find(({ subject }) => subject === 'item');
  if (dashless) return helpAt(failure, source, dashless.from, dashless.message);
  for (const [pattern, message] of TEXT_MISTAKES) {
    const index = text.search(pattern);
    if (index >= 0) return helpAt(failure, source, index, message);
  }
  // A shifted line ends a block of text early, and the rest of that text then looks like fields.
  const indentation = await wrongIndentation(failure, source);
  if (indentation) return indentation;
  for (const { 1: above = '', 2: indent = '', 3: value, index } of text.matchAll(WITHOUT_COLON)) {
    // Deeper than a field that has a value, a line continues that value.
    const isField = above.endsWith(':') ? !!value : above.includes(': ') && above.search(/[^ -]/) >= indent.length;
    if (isField) return helpAt(failure, source, index, 'A colon is missing. YAML needs "key: value".');
  }
  return undefined;
}

function missingHeader(failure: Failure, source: ManifestSource): CommandHelp | undefined {
  for (const manifest of parseDocuments(source.text).flatMap(manifestsOf)) {
    const required = ['apiVersion', 'kind', 'metadata'];
    const missing = required.find((name) => !manifest.has(name));
    const misspelled = missing && manifest.items.find(({ key }) => closest(keyName(key), [missing]));
    if (misspelled)
      return helpAt(
        failure,
        source,
        misspelled.key.range[0],
        `"${keyName(misspelled.key)}" must be spelled exactly "${missing}".`,
      );
    if (missing)
      return helpAt(
        failure,
        source,
        manifest.range[0],
        `This object has no ${missing}. Every manifest needs apiVersion, kind and metadata.name.`,
      );
    if (
      failure.output.includes('name may not be empty') &&
      !manifest.hasIn(['metadata', 'name']) &&
      !manifest.has('name')
    )
      return helpAt(failure, source, manifest.range[0], `This ${kindOf(manifest).kind} has no metadata.name.`);
  }
  return undefined;
}

async function wrongIndentation(failure: Failure, source: ManifestSource): Promise<CommandHelp | undefined> {
  const advice = await indentationAdvice(source.text, failure.around.schemas);
  if (!advice) return undefined;
  if (advice.offset === undefined) return { explanation: `${source.file ?? 'The manifest'}: ${advice.message}` };
  return helpAt(failure, source, advice.offset, advice.message);
}

/** What the editor underlines. */
async function schemaProblem(failure: Failure, source: ManifestSource): Promise<CommandHelp | undefined> {
  const { schemas } = failure.around;
  const problems = await findProblems(source.text, schemas);
  const isAboutKind = /no matches for kind|no kind "/.test(failure.output);
  const problem = problems.find(({ severity, subject }) => (isAboutKind ? subject === 'kind' : severity === 'error'));
  if (!problem) return undefined;
  const position = problem.subject === 'value' ? await positionAt(source.text, problem.from, schemas) : undefined;
  const name = position && keyName(position.key);
  if (position && name === 'matchLabels' && kindOf(position.manifest).kind === 'Service')
    return helpAt(
      failure,
      source,
      problem.from,
      'A Service has no matchLabels. Put the labels directly under selector.',
    );
  const field = name ? `Fix the field "${name}". ` : '';
  const unknown = problem.unplacedField;
  const place = unknown ? ` ${await placeOf(failure, source, problem.from, unknown)}` : '';
  return helpAt(failure, source, problem.from, field + problem.message + place);
}

async function placeOf(failure: Failure, source: ManifestSource, offset: number, name: string): Promise<string> {
  if (/^(spec|metadata)\./.test(name)) return 'YAML nests fields by indentation, not with dots.';
  const manifest = parseDocuments(source.text)
    .flatMap(manifestsOf)
    .findLast(({ range }) => range[0] <= offset);
  const kind = manifest && kindOf(manifest).kind;
  const paths = kind ? await fieldPaths(failure.around, kind, name) : [];
  return kind && paths.length > 0 && paths.length <= 2
    ? `In ${withArticle(kind)}, a field of that name is at ${listOf(paths, 'or')}.`
    : 'Check its spelling and its indentation.';
}

function badScalar(
  failure: Failure,
  source: ManifestSource,
  find: (path: string, value: string) => string | undefined,
): CommandHelp | undefined {
  let help: CommandHelp | undefined;
  for (const document of parseDocuments(source.text)) {
    visit(document, {
      Pair(_, { key, value }, ancestors) {
        if (!isScalar(value)) return;
        const path = [...ancestors.flatMap((node) => ('key' in node ? keyName(node.key) : [])), keyName(key)].join('.');
        const message = find(path, value.source ?? '');
        if (message) help ??= helpAt(failure, source, value.range?.[0] ?? 0, message);
      },
    });
  }
  return help;
}

async function firstOf(
  failure: Failure,
  explain: (source: ManifestSource) => Promise<CommandHelp | undefined> | CommandHelp | undefined,
): Promise<CommandHelp | undefined> {
  for (const source of manifestSources(failure)) {
    const help = await explain(source);
    if (help) return help;
  }
  return undefined;
}

const QUANTITY = /^[+-]?[\d.]+([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/;
const QUANTITY_ADVICE = 'Write memory and storage like 128Mi or 1Gi, and CPU like 500m or 0.5.';

/** The parser reports these without a line: its message, the text that causes it, and what to do. */
const UNPLACED: readonly (readonly [RegExp, RegExp, string])[] = [
  [
    /unknown anchor/,
    /(?<=[:,-] +|\[)\*\w/,
    'YAML reads * as a reference to an anchor, and there is no such anchor. Put the value in quotes.',
  ],
  [/map merge requires/, /<<:/, '<< merges a map, so its value must be one, or a reference such as *name.'],
  [
    /control characters are not allowed/,
    /[^\P{Cc}\t\n\r]/u,
    'This line has an invisible control character, such as a colour code. Type the line again.',
  ],
  [
    /found unknown escape character/,
    /"[^"\n]*\\[^"\\nrt]/,
    'In double quotes, a backslash starts an escape. Use single quotes, or write two backslashes.',
  ],
  [
    /unexpected GroupVersion string/,
    /^apiVersion: \S*\/\S*\//m,
    'apiVersion has at most one slash, as in v1 or apps/v1.',
  ],
];

const rules: Rule[] = [
  ...UNPLACED.map(([when, cause, message]): Rule => ({
    when,
    explain: (failure) =>
      firstOf(failure, (source) => {
        const index = source.text.search(cause);
        return index < 0 ? undefined : helpAt(failure, source, index, message);
      }),
  })),
  {
    when: UNREADABLE,
    explain: (failure) =>
      firstOf(
        failure,
        async (source) => (await textMistake(failure, source)) ?? (await schemaProblem(failure, source)),
      ),
  },
  {
    when: /quantities must match the regular expression|unable to parse quantity's suffix/,
    explain: async (failure) =>
      (await firstOf(failure, (source) =>
        badScalar(failure, source, (path, value) =>
          /(requests|limits|capacity|hard)\.|sizeLimit$/.test(path) && !QUANTITY.test(value)
            ? `${value} is not a quantity. ${QUANTITY_ADVICE}`
            : undefined,
        ),
      )) ?? { explanation: `A quantity has a unit that Kubernetes does not know. ${QUANTITY_ADVICE}` },
  },
  {
    when: /illegal base64 data/,
    explain: (failure) =>
      firstOf(failure, (source) =>
        badScalar(failure, source, (path, value) =>
          path.startsWith('data.') && !(/^[\w+/]*=*$/.test(value) && value.length % 4 === 0)
            ? `The value of ${path} is not base64. Encode it, or put plain text under stringData.`
            : undefined,
        ),
      ),
  },
  {
    when: /cannot unmarshal number -?\d+\.\d+ into|cannot convert float64 to int/,
    explain: (failure) =>
      firstOf(failure, (source) =>
        badScalar(failure, source, (path, value) =>
          /^-?\d+\.\d+$/.test(value) && !/(requests|limits)\./.test(path) && failure.output.includes(value)
            ? `${path.replace(/.*\./, '')} takes a whole number, not ${value}.`
            : undefined,
        ),
      ),
  },
  {
    when: REJECTED,
    explain: (failure) =>
      firstOf(
        failure,
        async (source) =>
          (await textMistake(failure, source)) ??
          missingHeader(failure, source) ??
          (await schemaProblem(failure, source)),
      ),
  },
  {
    when: /strict decoding error: unknown field "(.+?)"/,
    explain: (_, field) => ({
      explanation: `This kind has no field ${field}. Check its spelling and its indentation.`,
    }),
  },
  {
    when: /error converting YAML to JSON: yaml: line (\d+)/,
    explain: (_, line) => ({
      explanation: `The YAML cannot be read at or just before line ${line}. Check the indentation, colons and quotes there.`,
    }),
  },
  {
    when: /invalid object to validate|cannot unmarshal \w+ into Go value of type unstructured/,
    explain: () => ({
      explanation: 'This file is not a manifest. A manifest starts with apiVersion, kind and metadata.',
    }),
  },
];

export const manifest: Rule[] = rules.map((rule) => ({
  ...rule,
  topic: 'yaml-errors',
  explain: (failure, ...groups) => failure.call.tool && rule.explain(failure, ...groups),
}));
