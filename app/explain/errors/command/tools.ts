import table from '../../../base/real-programs/commands.json' with { type: 'json' };

/** The programs whose commands are validated. Of `lab`, that is only `lab why`. */
export type Tool = 'kubectl' | 'helm' | 'lab';

interface FlagSpec {
  readonly name: string;
  readonly short: string | undefined;
  readonly takesValue: boolean;
}

type Table = Readonly<Record<string, { usage?: string; aliases?: string[]; flags: string }>>;

/** By subcommand, such as `create deployment`. The empty one has the global flags. */
const TABLES: Readonly<Record<Tool, Table>> = {
  kubectl: table.kubectl,
  helm: table.helm,
  lab: { '': { flags: 'help' }, why: { usage: 'lab why KIND/NAME [-n NAMESPACE]', flags: 'namespace,n= json' } },
};
/** They work, but the help leaves them out. */
const HIDDEN_FLAGS = { kubectl: 'record', helm: 'atomic force', lab: '' };

function readFlagSpecs(text: string): FlagSpec[] {
  const matches = [...text.matchAll(/([\w-]+)(?:,(\w))?(=)?/g)];
  return matches.map(([, name = '', short, equals]) => ({ name, short, takesValue: equals !== undefined }));
}

const COMMANDS = new Map(
  (Object.keys(TABLES) as Tool[]).flatMap((tool) => {
    const verbs = Object.keys(TABLES[tool]);
    const globalFlags = readFlagSpecs(`${TABLES[tool]['']?.flags} ${HIDDEN_FLAGS[tool]}`);
    return Object.entries(TABLES[tool]).map(([verb, spec]) => {
      const children = verbs.filter((other) => other && other.replace(/ ?\S+$/, '') === verb);
      const flags = [...readFlagSpecs(spec.flags), ...globalFlags];
      return [`${tool} ${verb}`, { ...spec, flags, children: children.map((child) => child.replace(/.* /, '')) }];
    });
  }),
);

export function toolOf(program: string, firstWord = ''): Tool | undefined {
  if (/^(k|(.*[/\\])?kubectl(\.exe)?)$/.test(program)) return 'kubectl';
  if (program === 'lab' && firstWord === 'why') return 'lab';
  return /^(.*[/\\])?helm(\.exe)?$/.test(program) ? 'helm' : undefined;
}

export const joinCommand = (parent: string, child: string): string => `${parent} ${child}`.trim();
export const subcommandsOf = (tool: Tool, verb: string): string[] => COMMANDS.get(`${tool} ${verb}`)?.children ?? [];
export const usageOf = (tool: Tool, verb: string): string | undefined => COMMANDS.get(`${tool} ${verb}`)?.usage;
/** Its own come before the global ones. */
export const flagsOf = (tool: Tool, verb: string): FlagSpec[] => COMMANDS.get(`${tool} ${verb}`)?.flags ?? [];

/** The full name of the subcommand that `word` names, also by an alias. */
export function findSubcommand(tool: Tool, verb: string, word: string): string | undefined {
  const isNamed = (child: string) => child === word || TABLES[tool][joinCommand(verb, child)]?.aliases?.includes(word);
  return subcommandsOf(tool, verb).find(isNamed);
}
