// What a step does with the learner's files, as its solution and checks show. Authors need not declare it.
import { posix } from 'node:path';
import type { Check, SolutionLine, Step } from '../../contracts/lab/index.ts';
import { kindOfPlural } from '../checks/expression.ts';

/** A command of the solution that sends a file or a folder to the API server. */
export interface Sending {
  readonly path: string;
  readonly as: 'manifest' | 'kustomization';
  readonly verb: 'apply' | 'create';
  readonly namespace?: string | undefined;
  /** The flags that choose who sends it, such as `--as=dev`. */
  readonly identity: readonly string[];
  /** It stands in the step's `applies`, so how to send it is not what the learner is to work out. */
  readonly isDeclared?: boolean;
}

/** A `kubectl patch KIND NAME --patch-file` of the solution. */
export interface Patching {
  readonly path: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly words: readonly string[];
}

/** A `helm install` or `helm upgrade` of the solution. */
export interface Releasing {
  readonly name: string;
  readonly chart: string;
  readonly namespace: string;
  /** The paths of its values files. */
  readonly values: readonly string[];
  /** A command that sends these files, whether or not the release exists. */
  readonly words: readonly string[];
}

export interface FileUses {
  readonly releasings: readonly Releasing[];
  readonly patchings: readonly Patching[];
  readonly sendings: readonly Sending[];
  /** Every word of the solution that could be a path. */
  readonly mentioned: readonly string[];
  /** The files and folders that the checks read. */
  readonly checked: readonly string[];
  /** The folders from which an image, a release or an overlay is made. */
  readonly readWhole: readonly string[];
  /** Helm or Git takes the objects to the cluster, so `kubectl apply` would be the wrong way. */
  readonly releasesOtherwise: boolean;
  readonly pushes: boolean;
}

export interface Work extends Pick<Step, 'applies'> {
  readonly checks: readonly Check[];
  readonly solve?: readonly SolutionLine[] | undefined;
}

const plainPath = (word: string): string => posix.normalize(word).replace(/(?<=.)\/$/, '');

/** Whether `file` is `path`, or lies below it. */
export const isWithin = (file: string, path: string): boolean => file === path || file.startsWith(`${path}/`);

/** Without `-R`, kubectl reads no subfolder. */
export const isSentWith = (file: string, path: string): boolean => [file, posix.dirname(file)].includes(path);

function valuesOf(words: readonly string[], ...flags: string[]): string[] {
  return words.flatMap((word, index) => {
    const [name = '', value = words[index + 1] ?? ''] = word.split('=');
    return flags.includes(name) ? value : [];
  });
}

/** A command that begins with `!` is meant to fail, so it is no sending. */
function sendingsIn(words: readonly string[]): Sending[] {
  const verb = words.find((word) => word === 'apply' || word === 'create');
  if (words[0] !== 'kubectl' || !verb || words.some((word) => word.startsWith('--dry-run'))) return [];
  const [namespace] = valuesOf(words, '-n', '--namespace');
  const identity = ['--as', '--context'].flatMap((flag) => valuesOf(words, flag).map((value) => `${flag}=${value}`));
  const sent = (as: Sending['as'], ...flags: string[]): Sending[] =>
    valuesOf(words, ...flags).map((path) => ({ path: plainPath(path), as, verb, namespace, identity }));
  return [...sent('manifest', '-f', '--filename'), ...sent('kustomization', '-k', '--kustomize')];
}

function patchingsIn(words: readonly string[]): Patching[] {
  const [program, verb, type = '', name = ''] = words;
  const kind = kindOfPlural(`${type}s`);
  if (program !== 'kubectl' || verb !== 'patch' || !kind) return [];
  const [namespace = 'default'] = valuesOf(words, '-n', '--namespace');
  return valuesOf(words, '--patch-file').map((path) => ({ path: plainPath(path), kind, name, namespace, words }));
}

function releasingsIn(typed: readonly string[]): Releasing[] {
  const [program, verb, name, chart, ...flags] = typed.filter((word) => word !== '--install');
  if (program !== 'helm' || (verb !== 'install' && verb !== 'upgrade') || !name || !chart) return [];
  const [namespace = 'default'] = valuesOf(flags, '-n', '--namespace');
  const values = valuesOf(flags, '-f', '--values').map(plainPath);
  const words = ['helm', 'upgrade', '--install', name, chart, ...flags];
  // A value in the command could be the solution.
  return flags.some((flag) => flag.startsWith('--set'))
    ? []
    : [{ name, chart: plainPath(chart), namespace, values, words }];
}

function commandsIn(line: SolutionLine): string[][] {
  if (typeof line !== 'string') return 'write' in line ? [[line.write]] : 'edit' in line ? [[line.edit]] : [];
  return line.split(/&&|[;|\n]/).map((command) => command.match(/[^\s'"<>]+/g) ?? []);
}

export function fileUsesOf({ checks, solve = [], applies }: Work): FileUses {
  const commands = solve.flatMap(commandsIn);
  const pathsIn = (words: readonly string[]): string[] => words.map((word) => plainPath(word.split('=').at(-1)!));
  const declared: Sending[] = applies
    ? [{ ...applies, as: 'manifest', verb: 'apply', identity: [], isDeclared: true }]
    : [];
  const makesFromFolder = ([program, topic, ...rest]: string[]): boolean =>
    program === 'helm' || (program === 'lab' && topic === 'image') || rest.includes('-k');
  return {
    releasings: commands.flatMap(releasingsIn),
    patchings: commands.flatMap(patchingsIn),
    sendings: [...declared, ...commands.flatMap(sendingsIn)],
    mentioned: pathsIn(commands.flat()),
    checked: checks
      .flatMap(({ file, overlay, chart, manifests }) => [file?.path, overlay?.path, chart?.path, manifests?.path])
      .flatMap((path) => (path === undefined ? [] : plainPath(path))),
    readWhole: pathsIn(commands.filter(makesFromFolder).flat()),
    releasesOtherwise: commands.some(([program]) => program === 'helm' || program === 'git'),
    pushes: commands.some(([program, verb]) => program === 'git' && verb === 'push'),
  };
}
