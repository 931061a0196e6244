import { isScalar, visit } from 'yaml';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { findCause } from '../../../manifest/cause.ts';
import { placeInWords } from '../../../manifest/field-paths.ts';
import { keyName, kindOf, manifestsOf, parseDocuments, positionAt } from '../../../manifest/manifest.ts';
import { findProblems } from '../../../manifest/problems.ts';
import type { Failure, Rule } from '../failure.ts';
import { fieldPaths, similarFieldPaths } from '../field-paths.ts';
import { listOf, withArticle } from '../wording.ts';
import { helpAt, manifestSources, type ManifestSource } from '../manifest-sources.ts';
import { closest } from '../../../base/text/similar.ts';

const UNREADABLE = /error converting YAML|error parsing|failed to parse|invalid Yaml document separator/;
const REJECTED =
  /cannot unmarshal|unknown field|unrecognized type|error validating|no matches for kind|cannot be handled as|unable to decode|resource name may not be empty|cannot restore|field not declared in schema|failed to create typed patch|error when (?:applying|creating) patch|must be of type|expected a (?:slice|map)|invalid object to validate|request is invalid: patch/;

async function textMistake(failure: Failure, source: ManifestSource): Promise<CommandHelp | undefined> {
  const cause = await findCause(source.text, failure.around.schemas);
  if (!cause) return undefined;
  if (cause.offset === undefined) return { explanation: `${source.file ?? 'The manifest'}: ${cause.message}` };
  return helpAt(failure, source, cause.offset, cause.message);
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

/** The API server's message has the path that leads to the unknown field. */
function listedBy({ output }: Failure, kind: string | undefined, name: string): string {
  const path = [...output.matchAll(/unknown field "([\w.[\]]+)"/g)].find(([, one]) => one!.endsWith(`.${name}`))?.[1];
  if (!kind || !path) return '';
  const parent = path.slice(0, -name.length - 1).replaceAll(/\[\d+\]/g, '');
  return ` "kubectl explain ${kind.toLowerCase()}.${parent}" lists the fields of that place.`;
}

async function placeOf(failure: Failure, source: ManifestSource, offset: number, name: string): Promise<string> {
  const manifest = parseDocuments(source.text)
    .flatMap(manifestsOf)
    .findLast(({ range }) => range[0] <= offset);
  const kind = manifest && kindOf(manifest).kind;
  const all = kind ? await fieldPaths(failure.around, kind, name) : [];
  const usual = all.filter((path) => !/(initContainers|ephemeralContainers|volumes)\./.test(path));
  const paths = usual.length > 0 ? usual : all;
  const label = paths.length === 0 && /^[a-z]+$/.test(name) ? ' If it is a label, it belongs under "labels".' : '';
  const [similar, ...others] = kind && paths.length === 0 ? await similarFieldPaths(failure.around, kind, name) : [];
  if (similar && others.length === 0)
    return `Did you mean "${similar.replace(/.*\./, '')}"? That belongs ${placeInWords(similar)}.`;
  return kind && paths.length > 0 && paths.length <= 2
    ? `In ${withArticle(kind)}, it belongs ${listOf(paths.map(placeInWords), 'or')}.`
    : `Check its spelling and its indentation.${label || listedBy(failure, kind, name)}`;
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
    when: /does not contain declared merge key: (\w+)/,
    explain: async (failure, key) =>
      (await firstOf(failure, async (source) => {
        const problems = await findProblems(source.text, failure.around.schemas);
        const cause =
          problems.some(({ severity }) => severity === 'error') &&
          ((await textMistake(failure, source)) ?? (await schemaProblem(failure, source)));
        const gap = problems.find(({ missingField }) => missingField === key);
        return (
          cause ||
          (gap &&
            helpAt(failure, source, gap.from, `This list item needs the field "${key}". Each dash starts a new item.`))
        );
      })) ?? { explanation: `A list item has no "${key}", by which kubectl matches it to the stored one.` },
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
    when: /^\S+\/\S+ (?:created|configured|unchanged)$/m,
    explainsSuccess: true,
    explain: (failure) =>
      firstOf(failure, async (source) => {
        const repeated = (await findProblems(source.text, failure.around.schemas)).find(
          ({ isRepeatedKey }) => isRepeatedKey,
        );
        return (
          repeated && helpAt(failure, source, repeated.from, `${repeated.message} kubectl used only the last one.`)
        );
      }),
  },
  {
    // kubectl diff only warns about what kubectl apply rejects.
    when: /^Warning: unknown field/m,
    explainsSuccess: true,
    explain: (failure) =>
      firstOf(
        failure,
        async (source) => (await textMistake(failure, source)) ?? (await schemaProblem(failure, source)),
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
