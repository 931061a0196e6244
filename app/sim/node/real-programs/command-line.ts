import COMMANDS from '../../../base/real-programs/commands.json' with { type: 'json' };
import type { RealProgramName } from '../../../base/real-programs/protocol.ts';
import { CommandError, refusal } from './refusal.ts';

export interface Flag {
  readonly name: string;
  readonly value: string | undefined;
}

export interface CommandLine {
  readonly program: RealProgramName;
  /** `create secret tls`; empty for the program alone. */
  readonly command: string;
  readonly flags: readonly Flag[];
  readonly operands: readonly string[];
  /** What follows `--`. */
  readonly trailing: readonly string[] | undefined;
}

interface FlagDefinition {
  readonly name: string;
  readonly needsValue: boolean;
}

/** What the help texts leave out. */
const UNLISTED_FLAGS = { kubectl: 'record', helm: 'atomic force' };
const DIFF_FLAGS =
  'filename,f= kustomize,k= recursive,R selector,l= server-side force-conflicts field-manager= show-managed-fields prune concurrency=';
const flagLists = (commands: Record<string, { flags: string }>): Record<string, string> =>
  Object.fromEntries(Object.entries(commands).map(([name, { flags }]) => [name, flags]));
const TABLES: Readonly<Record<RealProgramName, Readonly<Record<string, string>>>> = {
  kubectl: { ...flagLists(COMMANDS.kubectl), options: '', help: '', diff: DIFF_FLAGS },
  helm: { ...flagLists(COMMANDS.helm), help: '' },
};

const ALIASES: Readonly<Record<string, string>> = {
  'kubectl create cm': 'configmap',
  'kubectl create cj': 'cronjob',
  'kubectl create deploy': 'deployment',
  'kubectl create ing': 'ingress',
  'kubectl create ns': 'namespace',
  'kubectl create pc': 'priorityclass',
  'kubectl create pdb': 'poddisruptionbudget',
  'kubectl create resourcequota': 'quota',
  'kubectl create sa': 'serviceaccount',
  'kubectl create svc': 'service',
  'kubectl config use': 'use-context',
  'kubectl set sa': 'serviceaccount',
  'kubectl top no': 'node',
  'kubectl top nodes': 'node',
  'kubectl top po': 'pod',
  'kubectl top pods': 'pod',
  'helm del': 'uninstall',
  'helm delete': 'uninstall',
  'helm un': 'uninstall',
  'helm fetch': 'pull',
  'helm hist': 'history',
  'helm inspect': 'show',
  'helm ls': 'list',
  'helm repo ls': 'list',
  'helm repo rm': 'remove',
  'helm repo up': 'update',
};

/** They listen on a port, run other programs or reach other servers. */
const REFUSED_COMMANDS =
  /^(kubectl (alpha|kuberc|plugin|port-forward|proxy)|helm (dep|dependency|dependencies|env|plugin|push|registry|repo index|search hub|verify))$/;

/** Flags by `--name` and `-n`. A command's own come last, and hide global ones. */
function flagsOf(program: RealProgramName, command: string): ReadonlyMap<string, FlagDefinition> {
  const flags = new Map<string, FlagDefinition>();
  const listed = [TABLES[program][''], UNLISTED_FLAGS[program], TABLES[program][command]].join(' ');
  for (const [, name = '', short, equals] of listed.matchAll(/([\w-]+)(?:,(\w))?(=)?/g)) {
    const definition = { name, needsValue: equals !== undefined };
    flags.set(`--${name}`, definition);
    if (short) flags.set(`-${short}`, definition);
  }
  return flags;
}

function hasSubcommands(program: RealProgramName, command: string): boolean {
  return command === '' || Object.keys(TABLES[program]).some((name) => name.startsWith(`${command} `));
}

/** A flag that is not known yet may be a subcommand's, and is taken to need a value. */
function takesNextWord(word: string, known: ReadonlyMap<string, FlagDefinition>): boolean {
  if (word.includes('=')) return false;
  const names = word.startsWith('--') ? [word] : [...word.slice(1)].map((letter) => `-${letter}`);
  return names.findIndex((name) => known.get(name)?.needsValue ?? true) === names.length - 1;
}

/** Takes the subcommand's words out of the arguments. Flags may stand between them. models cobra: Find */
function findCommand(program: RealProgramName, args: readonly string[]): { command: string; rest: string[] } {
  const rest = [...args];
  let command = '';
  for (let at = 0; at < rest.length && rest[at] !== '--' && hasSubcommands(program, command);) {
    const word = rest[at]!;
    if (word.startsWith('-')) {
      at += takesNextWord(word, flagsOf(program, command)) ? 2 : 1;
      continue;
    }
    const parent = `${program} ${command}`.trim();
    if (REFUSED_COMMANDS.test(`${parent} ${word}`)) throw refusal(`${parent} ${word}`);
    command = `${command} ${ALIASES[`${parent} ${word}`] ?? word}`.trim();
    if (word === '' || !Object.hasOwn(TABLES[program], command))
      throw new CommandError(`unknown command "${word}" for "${parent}"`);
    rest.splice(at, 1);
  }
  return { command, rest };
}

/** Reads a command line as the pinned program does. @throws CommandError for what that does not know either */
export function parseCommandLine(program: RealProgramName, args: readonly string[]): CommandLine {
  const { command, rest } = findCommand(program, args);
  const known = flagsOf(program, command);
  const flags: Flag[] = [];
  const operands: string[] = [];
  const usageError = (message: string): CommandError => {
    const help = `\nSee '${`${program} ${command}`.trim()} --help' for usage.`;
    return new CommandError(program === 'kubectl' ? message + help : message);
  };
  const add = ({ name, needsValue }: FlagDefinition, attached: string | undefined, shown: string): void => {
    const value = attached ?? (needsValue ? rest.shift() : undefined);
    if (needsValue && value === undefined) throw usageError(`flag needs an argument: ${shown}`);
    flags.push({ name, value });
  };
  const addShort = (word: string): void => {
    for (let letters = word.slice(1); letters !== ''; letters = letters.slice(1)) {
      const shown = `'${letters[0]}' in -${letters}`;
      const definition = known.get(`-${letters[0]}`);
      if (!definition) throw usageError(`unknown shorthand flag: ${shown}`);
      if (letters[1] === '=') return add(definition, letters.slice(2), shown);
      if (definition.needsValue) return add(definition, letters.slice(1) || undefined, shown);
      add(definition, undefined, shown);
    }
  };
  while (rest.length > 0 && rest[0] !== '--') {
    const word = rest.shift()!;
    if (word.startsWith('--')) {
      const [name = '', value] = word.split(/=([^]*)/);
      const definition = known.get(name);
      if (!definition) throw usageError(`unknown flag: ${name}`);
      add(definition, value, name);
    } else if (word.startsWith('-') && word !== '-') addShort(word);
    else operands.push(word);
  }
  if (operands.length > 0 && hasSubcommands(program, command))
    throw new CommandError(`unknown command "${operands[0]}" for "${`${program} ${command}`.trim()}"`);
  if (rest.length === 0) return { program, command, flags, operands, trailing: undefined };
  // Elsewhere these words would be operands that no rule has seen.
  if (program !== 'kubectl' || !/^(exec|run|debug|create (deployment|job|cronjob)|set env)$/.test(command))
    throw refusal(`"--" after ${`${program} ${command}`.trim()}`);
  return { program, command, flags, operands, trailing: rest.slice(1) };
}

/** Each flag is one word, so the program cannot take a value for a flag or a flag for a value. */
export function formatCommandLine({ command, flags, operands, trailing }: CommandLine): string[] {
  return [
    ...command.split(' ').filter(Boolean),
    ...flags.map(({ name, value }) => (value === undefined ? `--${name}` : `--${name}=${value}`)),
    ...operands,
    ...(trailing ? ['--', ...trailing] : []),
  ];
}

export function flagValue({ flags }: CommandLine, name: string): string | undefined {
  return flags.findLast((flag) => flag.name === name)?.value;
}

export function isSwitchedOn({ flags }: CommandLine, name: string): boolean {
  const flag = flags.findLast((candidate) => candidate.name === name);
  return flag !== undefined && !/^(0|f|false)$/i.test(flag.value ?? '');
}
