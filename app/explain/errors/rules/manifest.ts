import path from 'node:path';
import { isScalar, visit } from 'yaml';
import { closest } from '../../../base/text/similar.ts';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { findCause } from '../../../manifest/cause.ts';
import { placeInWords } from '../../../manifest/field-paths.ts';
import { keyName, kindOf, manifestsOf, parseDocuments, positionAt } from '../../../manifest/manifest.ts';
import { findProblems } from '../../../manifest/problems.ts';
import { replace, type Command } from '../command/command.ts';
import { fieldPaths, similarFieldPaths } from '../command/field-paths.ts';
import { fileMeant } from '../command/files.ts';
import { helpAt, helpAtLine, manifestSources, type ManifestSource } from '../command/manifest-sources.ts';
import { didYouMean, listOf, withArticle } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

async function textMistake(command: Command, source: ManifestSource): Promise<CommandHelp | undefined> {
  const cause = await findCause(source.text, command.around.schemas);
  if (!cause) return undefined;
  if (cause.offset === undefined) return { explanation: `${source.file ?? 'The manifest'}: ${cause.message}` };
  return helpAt(command, source, cause.offset, cause.message);
}

function missingHeader(command: Command, source: ManifestSource): CommandHelp | undefined {
  for (const manifest of parseDocuments(source.text).flatMap(manifestsOf)) {
    const at = (message: string, offset = manifest.range[0]) => helpAt(command, source, offset, message);
    const missing = ['apiVersion', 'kind', 'metadata'].find((name) => !manifest.has(name));
    const key = missing && manifest.items.find((item) => closest(keyName(item.key), [missing]))?.key;
    if (key) return at(`"${keyName(key)}" must be spelled exactly "${missing}".`, key.range[0]);
    if (missing && manifest.items.length === 1 && manifest.has('spec'))
      return at(
        'This is a part of an object, not a whole manifest. As a patch, it needs: kubectl patch TYPE NAME --patch-file FILE',
      );
    if (missing) return at(`This object has no ${missing}. Every manifest needs apiVersion, kind and metadata.name.`);
    const hasName = manifest.hasIn(['metadata', 'name']) || manifest.has('name');
    if (!hasName && command.output.includes('name may not be empty'))
      return at(`This ${kindOf(manifest).kind} has no metadata.name.`);
  }
  return undefined;
}

/** What the editor underlines. */
async function schemaProblem(command: Command, source: ManifestSource): Promise<CommandHelp | undefined> {
  const { schemas } = command.around;
  const problems = await findProblems(source.text, schemas);
  const isAboutKind = /no matches for kind|no kind "/.test(command.output);
  const problem = problems.find(({ severity, subject }) => (isAboutKind ? subject === 'kind' : severity === 'error'));
  if (!problem) return undefined;
  const position = problem.subject === 'value' ? await positionAt(source.text, problem.from, schemas) : undefined;
  const name = position && keyName(position.key);
  if (position && name === 'matchLabels' && kindOf(position.manifest).kind === 'Service')
    return helpAt(
      command,
      source,
      problem.from,
      'A Service has no matchLabels. Put the labels directly under selector.',
    );
  const field = name ? `Fix the field "${name}". ` : '';
  const unknown = problem.unplacedField;
  const place = unknown ? ` ${await placeOf(command, source, problem.from, unknown)}` : '';
  return helpAt(command, source, problem.from, field + problem.message + place);
}

async function placeOf(command: Command, source: ManifestSource, offset: number, name: string): Promise<string> {
  const manifest = parseDocuments(source.text)
    .flatMap(manifestsOf)
    .findLast(({ range }) => range[0] <= offset);
  const kind = manifest && kindOf(manifest).kind;
  const all = kind ? await fieldPaths(command.around, kind, name) : [];
  const usual = all.filter((one) => !/(initContainers|ephemeralContainers|volumes)\./.test(one));
  const paths = usual.length > 0 ? usual : all;
  const label = paths.length === 0 && /^[a-z]+$/.test(name) ? ' If it is a label, it belongs under "labels".' : '';
  const [similar, ...others] = kind && paths.length === 0 ? await similarFieldPaths(command.around, kind, name) : [];
  if (similar && others.length === 0)
    return `Did you mean "${similar.replace(/.*\./, '')}"? That belongs ${placeInWords(similar)}.`;
  return kind && paths.length > 0 && paths.length <= 2
    ? `In ${withArticle(kind)}, it belongs ${listOf(paths.map(placeInWords), 'or')}.`
    : `Check its spelling and its indentation.${label}`;
}

/** Tries each way to find the mistake in each manifest that the command read. */
function inManifests(...ways: ((command: Command, source: ManifestSource) => Promise<Advice> | Advice)[]) {
  return async (command: Command): Promise<Advice> => {
    for (const source of manifestSources(command))
      for (const way of ways) {
        const advice = await way(command, source);
        if (advice) return advice;
      }
    return undefined;
  };
}

/** For errors that name no place: advice at the first value that `judge` has something to say about. */
function atValue(judge: (field: string, value: string) => string | false) {
  return inManifests((command, source) => {
    let help: CommandHelp | undefined;
    for (const document of parseDocuments(source.text))
      visit(document, {
        Pair(_, { key, value }, ancestors) {
          const field = [...ancestors.flatMap((node) => ('key' in node ? keyName(node.key) : [])), keyName(key)].join(
            '.',
          );
          const message = isScalar(value) && judge(field, value.source ?? '');
          if (message) help ??= helpAt(command, source, value.range?.[0] ?? 0, message);
        },
      });
    return help;
  });
}

const atText = (pattern: RegExp, message: string) => (command: Command) => helpAtLine(command, pattern, message);

/** Advice at the line of the kustomization that has this text. */
function inKustomization(command: Command, text: string, message: (folder: string) => string): Advice {
  const folder = command.flag('kustomize')?.value ?? command.args[0]?.text ?? '.';
  const file = path.posix.join(folder, 'kustomization.yaml');
  const source = { file, text: command.around.files.read(file) ?? '' };
  return source.text.includes(text)
    ? helpAt(command, source, source.text.indexOf(text), message(folder))
    : message(folder);
}

const QUANTITY = /^[+-]?[\d.]+([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/;
const QUANTITIES = 'Write memory and storage like 128Mi or 1Gi, and CPU like 500m or 0.5.';
const badQuantity = atValue(
  (field, value) =>
    /(requests|limits|capacity|hard)\.|sizeLimit$/.test(field) &&
    !QUANTITY.test(value) &&
    `${value} is not a quantity. ${QUANTITIES}`,
);

/** kubectl or the API server could not read a file. */
export const MANIFEST_FILES: Rules = group(
  { program: 'tool', topic: 'yaml-errors' },
  {
    'chart-as-manifest': {
      when: /error validating "(?:(.*)\/)?Chart\.yaml"/,
      say: (command, folder = '') => ({
        explanation: 'This is a Helm chart, not a folder of manifests. Install it with helm.',
        fix: `helm install my-release ${command.quote(`./${folder}`)}${command.namespaceFlag()}`,
      }),
    },
    'kustomization-as-manifest': {
      when: /no matches for kind "Kustomization" in version "kustomize\.config|error validating "(?:.*\/)?kustomization\.ya?ml"/,
      say(command) {
        const flag = command.flag('filename');
        // Flux has a kind of the same name, which is an object of the cluster.
        const isFlux = manifestSources(command).some(({ text }) => /\bsourceRef:/.test(text));
        if (isFlux)
          return (
            command.output.includes('"kustomize.config') &&
            helpAtLine(
              command,
              /kustomize\.config/,
              `This API group is that of Kustomize's own file. Flux's Kustomization needs "apiVersion: kustomize.toolkit.fluxcd.io/v1".`,
            )
          );
        const folder = flag?.value?.replace(/\/?kustomization\.ya?ml$/, '') || '.';
        const fix = flag && command.edited(replace(flag.word, `-k ${command.quote(folder)}`, flag.valueWord));
        return { explanation: 'A kustomization is not an object of the cluster. Apply its folder with -k.', fix };
      },
    },
    'kustomization-resource': {
      when: /accumulating resources from '(.+?)'.*(?:no such file|cannot find)/,
      say: (command, entry) =>
        inKustomization(command, entry, (folder) => {
          const meant = fileMeant(command.around.files, `${folder}/${entry}`);
          return `The kustomization lists ${entry}, which does not exist. Paths start at its own folder.${didYouMean(meant && path.posix.relative(folder, meant))}`;
        }),
    },
    'kustomization-field': {
      when: /invalid Kustomization: .*unknown field "(\w+)"/,
      say: (command, field) =>
        inKustomization(
          command,
          field,
          () => `A kustomization has no field ${field} here. Check its spelling and its indentation.`,
        ),
    },
    'kustomization-patch': {
      when: /failed to find unique target for patch (\w+)\S*?\/(\S+)\.[^.\s]+|must specify a target for (?:JSON )?patch/,
      say: (command, kind, name) =>
        inKustomization(command, 'patches', () =>
          kind
            ? `A patch is for ${kind} ${name}, which matches no single resource. Its apiVersion, kind, name and namespace must be those in the base.`
            : 'A JSON patch does not say which object it changes. Give it a target, with the kind and the name.',
        ),
    },
    'no-kustomization': {
      when: /unable to find one of 'kustomization.yaml'|must build at directory/,
      say: 'Kustomize needs a folder that contains a kustomization.yaml. Plain manifests are applied with -f.',
    },
    'no-objects': {
      when: /no objects passed to|recognized file extensions/,
      say: (command) =>
        command.flag('selector')
          ? 'A selector adds no label. It picks the objects in the file that have it, and none does.'
          : `kubectl found no objects there. ${command.flag('filename')?.value === '-' ? '-f - reads them from a pipe.' : 'Is the file saved, and is it the right one?'}`,
    },
    'generated-name': {
      when: /cannot use generate name with apply/,
      typed: / apply /,
      say: 'kubectl apply needs a fixed metadata.name. An object with generateName needs kubectl create.',
      rewrite: ' create ',
    },
    // Either may be the right one, so no command is offered.
    'two-namespaces': {
      when: /the namespace from the provided object "(.*)" does not match the namespace "(.*?)"/,
      say: (command, inFile, inFlag) =>
        helpAtLine(
          command,
          /\bnamespace:/,
          `The manifest says namespace ${inFile}, and the command says ${inFlag}. Change that field, or leave out -n.`,
        ),
    },
    'yaml-alias': {
      when: /unknown anchor/,
      say: atText(/(?<=[:,-] +|\[)\*\w/, 'YAML reads * as a reference to an anchor. Put the value in quotes.'),
    },
    'yaml-control': {
      when: /control characters are not allowed/,
      say: atText(
        /[^\P{Cc}\t\n\r]/u,
        'This line has an invisible control character, such as a colour code. Type the line again.',
      ),
    },
    'yaml-escape': {
      when: /found unknown escape character/,
      say: atText(
        /"[^"\n]*\\[^"\\nrt]/,
        'In double quotes, a backslash starts an escape. Use single quotes, or write two backslashes.',
      ),
    },
    quantity: {
      when: /quantities must match the regular expression|unable to parse quantity's suffix/,
      say: async (command) =>
        (await badQuantity(command)) ?? `A quantity has a unit that Kubernetes does not know. ${QUANTITIES}`,
    },
    duration: {
      when: /\.(\w*(?:[iI]nterval|[tT]imeout)) in body (?:must be of type string|should match)/,
      say: (command, field) =>
        helpAtLine(
          command,
          new RegExp(`\\b${field}:(?! *["']?(?:[\\d.]+(?:ms|s|m|h))+\\b)`),
          `${field} is a duration, which needs the unit s, m or h, as in 30s or 5m.`,
        ),
    },
    'secret-data': {
      when: /illegal base64 data/,
      say: atValue(
        (field, value) =>
          field.startsWith('data.') &&
          !(/^[\w+/]*=*$/.test(value) && value.length % 4 === 0) &&
          `The value of ${field} is not base64. Encode it, or put plain text under stringData.`,
      ),
    },
    fraction: {
      when: /cannot unmarshal number -?\d+\.\d+ into|cannot convert float64 to int/,
      say: atValue(
        (field, value) =>
          /^-?\d+\.\d+$/.test(value) &&
          !/(requests|limits)\./.test(field) &&
          `${field} takes a whole number, not ${value}.`,
      ),
    },
    'yaml-syntax': {
      when: /error converting YAML|error parsing|failed to parse|invalid Yaml document separator|^Warning: unknown field/m,
      // kubectl diff only warns about what kubectl apply rejects.
      explainsSuccess: true,
      say: inManifests(textMistake, schemaProblem),
    },
    'manifest-schema': {
      when: /cannot unmarshal|unknown field|unrecognized type|error validating|no matches for kind|cannot be handled as|unable to decode|name may not be empty|cannot restore|not declared in schema|create typed patch|error when (?:applying|creating) patch|must be of type|expected a (?:slice|map)|object to validate|request is invalid: patch|declared merge key/,
      say: inManifests(textMistake, missingHeader, schemaProblem),
    },
    'repeated-field': {
      when: /^\S+\/\S+ (?:created|configured|unchanged)$/m,
      explainsSuccess: true,
      say: inManifests(async (command, source) => {
        const repeated = (await findProblems(source.text, command.around.schemas)).find((one) => one.isRepeatedKey);
        return (
          repeated && helpAt(command, source, repeated.from, `${repeated.message} kubectl used only the last one.`)
        );
      }),
    },
    // The next rules are for a text that the advice cannot read, or in which it finds no mistake.
    'merge-key': {
      when: /does not contain declared merge key: (\w+)/,
      say: 'Each list item needs its "$1", by which it is matched to the stored one. Each dash starts a new item.',
    },
    'unplaced-kind': {
      when: /no matches for kind "(\w+)" in version "(.+?)"/,
      say: async ({ around }, kind, apiVersion) =>
        (await findProblems(JSON.stringify({ apiVersion, kind }), around.schemas)).find(
          ({ subject }) => subject === 'kind',
        )?.message,
    },
    'unplaced-field': {
      when: /strict decoding error: unknown field "(.+?)"/,
      say: 'This kind has no field $1. Check its spelling and its indentation.',
    },
    'unplaced-yaml': {
      when: /error converting YAML to JSON: yaml: (?:line (\d+))?/,
      say: (_, line) =>
        `The YAML cannot be read${line ? ` at or just before line ${line}` : ''}. Check the indentation, colons and quotes.`,
    },
    'not-a-manifest': {
      when: /invalid object to validate|into Go value of type unstructured|(?:apiVersion|kind) not set|unexpected GroupVersion/,
      say: 'This file is not a valid manifest. A manifest starts with apiVersion, such as v1 or apps/v1, then kind and metadata.',
    },
  },
);
