import table from '../../base/real-programs/commands.json' with { type: 'json' };

export type Tool = 'kubectl' | 'helm';

export interface FlagSpec {
  readonly name: string;
  readonly short: string | undefined;
  readonly takesValue: boolean;
}

interface CommandSpec {
  readonly usage?: string;
  readonly aliases?: readonly string[];
  readonly flags: string;
}

/** By subcommand, such as `create deployment`. The empty one has the global flags. */
const COMMANDS: Readonly<Record<Tool, ReadonlyMap<string, CommandSpec>>> = {
  kubectl: new Map(Object.entries(table.kubectl)),
  helm: new Map(Object.entries(table.helm)),
};

export function toolNamed(program: string): Tool | undefined {
  if (/^(k|(.*[/\\])?kubectl(\.exe)?)$/.test(program)) return 'kubectl';
  return /^(.*[/\\])?helm(\.exe)?$/.test(program) ? 'helm' : undefined;
}

export const joinCommand = (parent: string, child: string): string => `${parent} ${child}`.trim();

export function subcommandsOf(tool: Tool, command: string): string[] {
  const prefix = command && `${command} `;
  return [...COMMANDS[tool].keys()]
    .filter((key) => key && key.startsWith(prefix) && !key.includes(' ', prefix.length))
    .map((key) => key.slice(prefix.length));
}

/** The full name of the subcommand that `word` names, also by an alias. */
export function findSubcommand(tool: Tool, command: string, word: string): string | undefined {
  return subcommandsOf(tool, command).find(
    (child) => child === word || COMMANDS[tool].get(joinCommand(command, child))?.aliases?.includes(word),
  );
}

export function usageOf(tool: Tool, command: string): string | undefined {
  return COMMANDS[tool].get(command)?.usage;
}

export function ownFlagsOf(tool: Tool, command: string): FlagSpec[] {
  const flags = COMMANDS[tool].get(command)?.flags ?? '';
  return [...flags.matchAll(/([\w-]+)(?:,(\w))?(=)?/g)].map(([, name = '', short, equals]) => ({
    name,
    short,
    takesValue: equals !== undefined,
  }));
}

export function flagsOf(tool: Tool, command: string): FlagSpec[] {
  return [...ownFlagsOf(tool, command), ...ownFlagsOf(tool, '')];
}
