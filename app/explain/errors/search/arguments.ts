import type { Pod } from '../../../contracts/k8s/index.ts';
import { kindOf, manifestsOf, parseDocuments } from '../../../manifest/manifest.ts';
import type { Command } from '../command/command.ts';
import { chartsIn } from '../command/files.ts';
import { manifestSources } from '../command/manifest-sources.ts';
import {
  COMMON_KINDS,
  containerNames,
  namesOf,
  objectNamed,
  objectsHere,
  podsOf,
  WORKLOADS,
  type Target,
} from '../command/targets.ts';
import type { Word } from '../command/words.ts';
import { TRAILING_VALUES } from './flag-values.ts';
import type { Problem } from './problem.ts';

type Form = (command: Command, args: readonly Word[]) => Problem[];

const NAME = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/;
/** Of the common kinds, those that a subcommand works on. */
const KINDS_BY_VERB: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(auto)?scale$/, ['Deployment', 'StatefulSet', 'ReplicaSet']],
  [/^rollout (pause|resume)$/, ['Deployment']],
  [/^rollout/, ['Deployment', 'StatefulSet', 'DaemonSet']],
  [/^expose$/, ['Deployment', 'Pod', 'Service', 'ReplicaSet']],
  [/^set (env|image|resources)$/, [...WORKLOADS, 'Pod']],
  [/^(logs|exec|attach|port-forward)$/, ['Pod', ...WORKLOADS, 'Service']],
  [/^debug$/, ['Pod', 'Node']],
  [/^taint$/, ['Node']],
];

export const kindsFor = ({ verb }: Command): readonly string[] =>
  KINDS_BY_VERB.find(([verbs]) => verbs.test(verb))?.[1] ?? COMMON_KINDS;

const missing = ({ words, rest }: Command, text: string): Problem[] => [
  { type: 'missing-argument', word: words.at(-1 - rest.length)!, text },
];
const extra = (words: readonly Word[]): Problem[] =>
  words.map((word) => ({ type: 'extra-argument', word, text: word.text }));

/** Only plain paths are judged: not standard input, a URL, or what the shell expands. A node's files are not known. */
export function fileProblems({ around }: Command, word: Word, path: string): Problem[] {
  const isMissing = /^[\w./][\w./ -]*$/.test(path) && !around.node && !around.files.exists(path);
  return isMissing ? [{ type: 'missing-file', word, text: path }] : [];
}

/** @param types with commas between several */
export function kindProblems(command: Command, word: Word, types: string): Problem[] {
  const { kinds } = command.around;
  const choices = () =>
    kinds.flatMap(({ resource, kind, shortNames }) => [resource, kind.toLowerCase(), ...shortNames]);
  // Categories, such as all, are not kinds.
  const isKnown = (type: string) =>
    /^(all|api-extensions)$/.test(type) || (!type.endsWith('.') && command.kindOf(type));
  const unknown = kinds.length === 0 || !types ? [] : types.split(',').filter((type) => !isKnown(type));
  return unknown.map((text) => ({ type: 'unknown-kind', word, text, choices }));
}

function objectProblems(command: Command, target: Target): Problem[] {
  const { kind, name, word } = target;
  const place = { word, text: name, target };
  if (COMMON_KINDS.includes(kind) && !kindsFor(command).includes(kind)) return [{ type: 'wrong-kind', ...place }];
  const mayBeAbsent =
    command.flag('ignore-not-found', 'local', 'install') ?? /^(create|delete)$/.test(command.flag('for')?.value ?? '');
  if (mayBeAbsent || !command.around.objects.knows(kind === 'release' ? 'Secret' : kind)) return [];
  const here = objectsHere(command, kind);
  // kubectl describe also takes the start of a name.
  const isPrefix = command.verb === 'describe';
  if (here.some(({ metadata }) => metadata.name === name || (isPrefix && metadata.name.startsWith(name)))) return [];
  return [{ type: 'missing-object', ...place, choices: () => namesOf(here) }];
}

function containerProblems(command: Command, target: Target, word: Word, text: string): Problem[] {
  const object = objectNamed(command, target.name, [target.kind]);
  const { initContainers = [], ephemeralContainers = [] } = (podsOf(command, object)[0] as Pod | undefined)?.spec ?? {};
  const names = [...containerNames(object), ...[...initContainers, ...ephemeralContainers].map(({ name }) => name)];
  if (names.length === 0 || names.includes(text) || text === '*') return [];
  return [{ type: 'missing-container', word, text, target, choices: () => names }];
}

function takenProblems(command: Command, kind: string | undefined, name: string, word: Word): Problem[] {
  const isTaken = kind && !command.flag('dry-run') && objectNamed(command, name, [kind]);
  return isTaken ? [{ type: 'name-taken', word, text: name, target: { kind, name, word } }] : [];
}

/** `TYPE NAME…` or `TYPE/NAME…` */
function readObjects(command: Command, args: readonly Word[]): { targets: Target[]; problems: Problem[] } {
  const [first, ...names] = args;
  if (!first)
    return { targets: [], problems: command.flag('filename', 'kustomize', 'raw') ? [] : missing(command, 'kind') };
  if (command.flag('filename')) return { targets: [], problems: extra(args) };
  const isSlashed = first.text.includes('/');
  const stray = isSlashed
    ? args.filter(({ text }) => !/^[^/]+\/[^/]+$/.test(text))
    : names.filter(({ text }) => text.includes('/'));
  const typed = (isSlashed ? args : names).map((word) => {
    const [type = '', name = ''] = isSlashed ? word.text.split('/') : [first.text, word.text];
    return { type, name, word, typeWord: isSlashed ? undefined : first };
  });
  const problems = (isSlashed ? args : [first])
    .filter((word) => !stray.includes(word))
    .flatMap((word) => kindProblems(command, word, word.text.split('/')[0]!));
  const isSelected = command.flag('selector', 'field-selector', 'all', 'all-namespaces');
  if (stray.length > 0) problems.push(...extra(stray));
  else if (isSelected || first.text === 'all') problems.push(...extra(typed.map(({ word }) => word)));
  if (typed.length === 0 && !isSelected && !/^(get|describe|edit|rollout)/.test(command.verb))
    problems.push(...missing(command, 'name'));
  const targets = typed.flatMap(({ type, ...rest }) =>
    type.split(',').map((one) => ({ ...rest, kind: command.kindOf(one)?.kind ?? '' })),
  );
  return problems.length > 0
    ? { targets: [], problems }
    : { targets, problems: targets.flatMap((one) => objectProblems(command, one)) };
}

const objects: Form = (command, args) => {
  const { targets, problems } = readObjects(command, args);
  const [first] = targets;
  if (command.verb !== 'expose' || !first || problems.length > 0) return problems;
  return takenProblems(command, 'Service', command.flag('name')?.value ?? first.name, first.word);
};

function trailingProblems(command: Command, values: readonly Word[]): Problem[] {
  if (values.length === 0) return command.flag('list', 'from', 'env') ? [] : missing(command, 'value');
  const wrong = values.filter(({ text }) => !TRAILING_VALUES[command.verb]!.fits.test(text));
  return wrong.map((word) => ({ type: 'bad-argument', word, text: word.text }));
}

/** `TYPE NAME KEY=VALUE…` */
const objectsAndPairs: Form = (command, args) => {
  const at = args.findIndex(({ text }) => /=|-$/.test(text) || (command.verb === 'taint' && text.includes(':')));
  const pairs = at < 0 ? [] : args.slice(at);
  const { targets, problems } = readObjects(command, at < 0 ? args : args.slice(0, at));
  const containers = (command.verb === 'set image' ? targets : []).flatMap((target) =>
    pairs.flatMap((word) => containerProblems(command, target, word, word.text.split('=')[0]!)),
  );
  return [...trailingProblems(command, pairs), ...problems, ...containers];
};

/** `POD` or `TYPE/NAME`, then what the subcommand adds. */
const pod: Form = (command, [first, ...more]) => {
  const { verb, rest } = command;
  if (command.flag('selector', 'filename')) return extra(first ? [first, ...more] : []);
  if (!first) return missing(command, 'Pod');
  const [type = '', name = ''] = first.text.includes('/') ? first.text.split('/') : ['pod', first.text];
  const target = { kind: command.kindOf(type)?.kind ?? '', name, word: first };
  const flag = command.flag(verb === 'debug' ? 'target' : 'container');
  const inline = verb === 'logs' && !flag ? more.shift() : undefined;
  const container = flag?.value ?? inline?.text;
  return [
    ...(verb === 'port-forward' ? trailingProblems(command, more) : extra(more)),
    ...(verb === 'exec' && rest.length < 2 ? missing(command, 'command') : []),
    ...kindProblems(command, first, type),
    ...objectProblems(command, target),
    ...(container ? containerProblems(command, target, flag?.valueWord ?? flag?.word ?? inline!, container) : []),
  ];
};

/** Names alone, of one kind. */
const named =
  (kind: string, least: number, most: number): Form =>
  (command, args) => {
    if (args.length < least && !command.flag('selector')) return missing(command, kind);
    const targets = args.slice(0, most).map((word) => ({ kind, name: word.text.replace(/^nodes?\//, ''), word }));
    return [...extra(args.slice(most)), ...targets.flatMap((target) => objectProblems(command, target))];
  };

const badName = (word: Word): Problem[] => (NAME.test(word.text) ? [] : [{ type: 'bad-name', word, text: word.text }]);

const newName: Form = (command, [word, ...more]) => {
  if (!word) return missing(command, 'new name');
  const kind = command.kindOf(command.verb.split(' ')[1] ?? 'pod')?.kind;
  return [
    // kubectl run passes further arguments to the container.
    ...extra(command.verb === 'run' ? [] : more),
    // The names of roles may have any character.
    ...(command.verb.includes('role') ? [] : badName(word)),
    ...takenProblems(command, kind, word.text, word),
  ];
};

const createdByFile: Form = (command, args) => {
  const manifests = manifestSources(command).flatMap(({ text }) => parseDocuments(text).flatMap(manifestsOf));
  const here = manifests.filter(
    (one) => (one.getIn(['metadata', 'namespace']) ?? command.namespace) === command.namespace,
  );
  const taken = here.flatMap((one) =>
    takenProblems(command, kindOf(one).kind, String(one.getIn(['metadata', 'name'])), command.program),
  );
  return [...extra(args), ...taken];
};

/** A chart of a repository cannot be checked. */
function chartProblems({ around: { files, node } }: Command, word: Word): Problem[] {
  const isRemote = /^[\w-]+\/[\w-]+$|:\/\/|\.tgz$/.test(word.text);
  if (node || isRemote || files.exists(`${word.text}/Chart.yaml`)) return [];
  return [{ type: 'missing-chart', word, text: word.text, choices: () => chartsIn(files) }];
}

/** `RELEASE CHART` */
const releaseAndChart: Form = (command, args) => {
  const [name, chart, ...more] = args;
  if (command.flag('repo')) return [];
  if (name && !chart && (command.flag('generate-name') || command.verb === 'template'))
    return chartProblems(command, name);
  if (!name || !chart) return missing(command, 'release and chart');
  const target = { kind: 'release', name: name.text, word: name };
  return [
    ...[...extra(more), ...badName(name), ...chartProblems(command, chart)],
    ...(command.verb === 'install' ? takenProblems(command, 'release', name.text, name) : []),
    ...(command.verb === 'upgrade' ? objectProblems(command, target) : []),
  ];
};

const fieldPath: Form = (command, [word, ...more]) =>
  word ? [...extra(more), ...kindProblems(command, word, word.text.split('.')[0]!)] : missing(command, 'kind');

const context: Form = ({ around: { kubeconfig } }, args) =>
  args
    .filter(({ text }) => kubeconfig.contexts.length > 0 && !kubeconfig.contexts.includes(text))
    .map((word) => ({ type: 'unknown-context', word, text: word.text, choices: () => kubeconfig.contexts }));

const copy: Form = (command, args) =>
  args.flatMap((word, at) => {
    const name = /^([a-z][\w-]+):/.exec(word.text)?.[1];
    if (name) return objectProblems(command, { kind: 'Pod', name, word });
    return at === 0 ? fileProblems(command, word, word.text) : [];
  });

/** The arguments of the other subcommands are not judged. */
const FORMS: readonly (readonly [RegExp, Form])[] = [
  [/^kubectl (get|describe|delete|edit|(auto)?scale|expose|patch|wait|rollout \w+|set resources)$/, objects],
  [/^lab why$/, (command, args) => (args.length > 0 ? objects(command, args) : [])],
  [/^kubectl (label|annotate|taint|set (env|image))$/, objectsAndPairs],
  [/^kubectl (logs|exec|attach|port-forward|debug)$/, pod],
  [/^kubectl (cordon|uncordon|drain)$/, named('Node', 1, Infinity)],
  [/^kubectl top pod$/, named('Pod', 0, 1)],
  [/^kubectl top node$/, named('Node', 0, 1)],
  [/^kubectl create token$/, named('ServiceAccount', 1, 1)],
  [/^kubectl (run|create .+)$/, newName],
  [/^kubectl create$/, createdByFile],
  [/^kubectl (apply|diff|replace|version)$|^helm list$/, (_, args) => extra(args)],
  [/^kubectl explain$/, fieldPath],
  [/^kubectl config (use|delete)-context$/, context],
  [/^kubectl cp$/, copy],
  [/^helm (install|upgrade|template)$/, releaseAndChart],
  [
    /^helm (status|history|uninstall|rollback|test|get \w+)$/,
    (command, args) => named('release', 1, 1)(command, args.slice(0, 1)),
  ],
  [/^helm (lint|package|show \w+)$/, (command, args) => args.flatMap((word) => chartProblems(command, word))],
];

export const argumentProblems = (command: Command): Problem[] =>
  FORMS.find(([names]) => names.test(command.name))?.[1](command, command.args) ?? [];
