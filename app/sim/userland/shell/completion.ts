import { CommandNotFound } from '../../linux/processes/process.ts';
import { BytePipe } from '../../machinery/streams.ts';
import { BUILTINS } from './builtins.ts';
import { EMPTY } from './descriptors.ts';
import type { Shell } from './interpreter.ts';

/** Programs that answer `__complete`, as cobra's do. */
const COMPLETING_PROGRAMS = ['kubectl', 'k', 'helm'];
const UNIT_VERBS = 'cat disable enable is-active is-enabled is-failed restart start status stop'.split(' ');
const UNIT_FOLDERS = ['/etc/systemd/system', '/lib/systemd/system', '/usr/lib/systemd/system'];
/** cobra's ShellCompDirectiveNoFileComp */
const NO_FILES = 4;

/** What the text before the cursor may go on to: commands, files, hosts, units, or what kubectl and helm suggest. */
export function completions(shell: Shell, before: string): readonly string[] | Promise<readonly string[]> {
  const word = /[^\s;|&<>()]*$/.exec(before)![0];
  const command = /[^;|&(]*$/.exec(shell.aliases.expand(before))![0].trimStart();
  const words = command.replace(/^sudo +/, '').split(/\s+/);
  if (words.length === 1 && !/[/<>]/.test(command)) return commandNames(shell, word);
  const names = /[<>]/.test(command) ? undefined : namesFor(shell, words);
  if (names) return names.filter((name) => name.startsWith(word)).sort();
  const asksProgram = shell.process.login && COMPLETING_PROGRAMS.includes(words[0]!) && !/[<>]/.test(command);
  if (!asksProgram) return fileNames(shell, word);
  return askProgram(shell, words).then((choices) => choices ?? fileNames(shell, word));
}

/** The hosts, units or verbs that can follow. Undefined: none of these belongs here. */
function namesFor(shell: Shell, [program, ...args]: readonly string[]): string[] | undefined {
  const { files } = shell.process.world;
  const word = args.pop() ?? '';
  const operands = args.filter((arg) => !arg.startsWith('-'));
  const hosts = (shell.process.login?.hosts ?? []).map((host) => `${/^\w+@/.exec(word)?.[0] ?? ''}${host}`);
  const units = (): string[] => {
    const names = UNIT_FOLDERS.flatMap((folder) => (files.isDirectory(folder) ? files.list(folder) : []));
    return [...new Set(names)].filter((name) => name.endsWith('.service'));
  };
  if (program === 'ping' || (program === 'ssh' && operands.length === 0)) return hosts;
  if (program === 'scp') return [...hosts.map((host) => `${host}:`), ...fileNames(shell, word)];
  if (program === 'journalctl' && /^(-\w*u|--unit)$/.test(args.at(-1) ?? '')) return units();
  if (program !== 'systemctl') return undefined;
  return operands.length > 0 ? units() : [...UNIT_VERBS, 'daemon-reload', 'list-units', 'list-unit-files'];
}

function commandNames(shell: Shell, word: string): string[] {
  const { files } = shell.process.world;
  const names = (shell.variables.get('PATH') ?? '')
    .split(':')
    .flatMap((directory) => (files.isDirectory(directory) ? files.list(directory) : []));
  return [...new Set([...names, ...Object.keys(BUILTINS)])].filter((name) => name.startsWith(word)).sort();
}

function fileNames(shell: Shell, word: string): string[] {
  const { files } = shell.process.world;
  const typedDirectory = word.slice(0, word.lastIndexOf('/') + 1);
  const start = word.slice(typedDirectory.length);
  const directory = shell.resolve(typedDirectory.replace(/^~\//, `${shell.variables.get('HOME') ?? ''}/`) || '.');
  if (!files.isDirectory(directory)) return [];
  return files
    .list(directory)
    .filter((name) => name.startsWith(start) && (!name.startsWith('.') || start.startsWith('.')))
    .map((name) => `${typedDirectory}${name}${files.isDirectory(`${directory}/${name}`) ? '/' : ''}`);
}

/** Undefined: the program leaves it to file names. */
async function askProgram(shell: Shell, [program = '', ...args]: readonly string[]): Promise<string[] | undefined> {
  const stdout = new BytePipe();
  const streams = { stdin: EMPTY, stdout, stderr: new BytePipe() };
  try {
    const options = { ...streams, env: shell.variables.exported(), cwd: shell.cwd, parent: shell.process };
    await shell.process.world.spawn([program, '__complete', ...args], options).exited;
  } catch (error) {
    if (!(error instanceof CommandNotFound)) throw error;
  }
  const lines = Buffer.concat(stdout.takeBuffered()).toString().trim().split('\n');
  const directive = Number(lines.pop()!.slice(1));
  const choices = lines.filter((line) => line.startsWith(args.at(-1)!));
  return choices.length > 0 || directive & NO_FILES ? choices : undefined;
}
