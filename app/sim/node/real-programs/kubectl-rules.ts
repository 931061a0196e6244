// Which of kubectl's arguments name files, and which would reach outside the node.
import { posix } from 'node:path';
import { flagValue, isSwitchedOn, type CommandLine, type Flag } from './command-line.ts';
import type { FileCopies } from './file-copies.ts';
import { provideKustomization } from './kustomization.ts';
import { CommandError, refusal } from './refusal.ts';

const REFUSED_FLAGS =
  /^(cache-dir|kuberc|profile-output|enable-alpha-plugins|enable-helm|helm-.*|load-restrictor|mount|network.*|as-current-user|exec-.*|auth-provider.*|proxy-url|output-directory)$/;
const FILE_FLAGS = /^(cert|key|certificate-authority|client-certificate|client-key|patch-file|custom)$/;
/** `-o go-template-file=PATH` and its like. */
const FORMAT_FILE = /^([^=]*file[^=]*)(?:=([^]*))?$/i;
const STANDARD_INPUT = ['-', '/dev/stdin'];

/** The command line with every path replaced by that of its copy. */
export function containKubectl(line: CommandLine, copies: FileCopies): CommandLine {
  const flags = line.flags.filter(({ name }) => line.command !== 'kustomize' || name !== 'output');
  return {
    ...line,
    flags: flags.map((flag) => ({ name: flag.name, value: containedValue(flag, line, copies) })),
    operands: containedOperands(line, copies),
  };
}

/** The node itself writes the file of `kustomize -o`. Given a folder, kustomize would name files after objects. */
export function outputFileOf(line: CommandLine, copies: FileCopies): string | undefined {
  const typed = line.command === 'kustomize' && !isSwitchedOn(line, 'help') && flagValue(line, 'output');
  if (!typed) return undefined;
  const path = copies.resolve(typed);
  if (copies.files.isDirectory(path)) throw refusal('kubectl kustomize -o with a folder');
  if (!copies.files.isDirectory(posix.dirname(path)))
    throw new CommandError(`open ${typed}: no such file or directory`);
  return path;
}

export function usesKustomize(line: CommandLine): boolean {
  return line.command === 'kustomize' || flagValue(line, 'kustomize') !== undefined;
}

export function kubectlReadsInput(line: CommandLine): boolean {
  const readsManifest = line.flags.some(
    ({ name, value = '' }) => name === 'filename' && value.split(',').some((path) => STANDARD_INPUT.includes(path)),
  );
  const readsVariables = line.command === 'set env' && (line.operands.includes('-') || flagValue(line, 'env') === '-');
  return readsManifest || readsVariables || isSwitchedOn(line, 'stdin') || isSwitchedOn(line, 'interactive');
}

export function kubectlEdits(line: CommandLine): boolean {
  return line.command === 'edit' || line.command === 'apply edit-last-applied' || isSwitchedOn(line, 'edit');
}

function containedValue({ name, value }: Flag, line: CommandLine, copies: FileCopies): string | undefined {
  const isProfiler = name === 'profile' && line.command !== 'debug';
  if (REFUSED_FLAGS.test(name) || isProfiler) throw refusal(`kubectl --${name}`);
  if (value === undefined) return undefined;
  if (FILE_FLAGS.test(name)) return copies.provide(value, 0);
  switch (name) {
    case 'filename': {
      const depth = isSwitchedOn(line, 'recursive') ? undefined : 1;
      return eachOf(value, (path) => (STANDARD_INPUT.includes(path) ? '-' : copies.provide(path, depth)));
    }
    case 'from-env-file':
      return eachOf(value, (path) => copies.provide(path, 0));
    case 'from-file':
      return eachOf(value, (source) => source.replace(/(?<=^|=)[^=]*$/, (path) => copies.provide(path, 1)));
    case 'kustomize':
      return provideKustomization(copies, value);
    case 'output':
      return containedFormat(value, line, copies);
    case 'raw':
      if (value.includes('://') && !value.startsWith('/')) throw refusal(`kubectl --raw ${value}`);
      return value;
    default:
      return value;
  }
}

/** These flags are read as CSV, where quotes and line breaks would hide a path. */
function eachOf(list: string, contain: (item: string) => string): string {
  if (/["\r\n]/.test(list)) throw refusal(`the file name ${JSON.stringify(list)}`);
  return list.split(',').map(contain).join(',');
}

function containedFormat(format: string, line: CommandLine, copies: FileCopies): string {
  const [, kind, path] = FORMAT_FILE.exec(format) ?? [];
  if (kind === undefined) return format;
  if (!path || flagValue(line, 'template') !== undefined) throw refusal(`kubectl -o ${kind} with --template`);
  return `${kind}=${copies.provide(path, 0)}`;
}

function containedOperands({ command, operands }: CommandLine, copies: FileCopies): readonly string[] {
  if (command === 'kustomize')
    return (operands.length > 0 ? operands : ['.']).map((path) => provideKustomization(copies, path));
  if (command !== 'cp') return operands;
  return operands.map((operand, index) => {
    if (operand.includes(':')) return operand;
    copies.provide(operand, index === 0 ? undefined : 0);
    // Relative: on Windows, the colon of an absolute path would make it a Pod's.
    return `./${posix.relative(copies.cwd, copies.resolve(operand))}`;
  });
}
