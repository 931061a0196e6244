import { cEscapes } from '../shell/expansion.ts';
import { readAll } from './input.ts';
import { tool, type Options } from './options.ts';
import { misused } from './usage.ts';

/** Words with quotes and backslashes. */
function words(text: string): string[] {
  return [...text.matchAll(/(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+/g)].map(([word]) =>
    word.replace(
      /'([^']*)'|"([^"]*)"|\\(.)/g,
      (_, single: string | undefined, double: string | undefined, escaped: string | undefined) =>
        single ?? double ?? escaped ?? '',
    ),
  );
}

function inGroups<T>(items: readonly T[], size: number): T[][] {
  const groups: T[][] = [];
  for (let at = 0; at < items.length; at += size) groups.push(items.slice(at, at + size));
  return groups;
}

function commandsOf(text: string, { flags, value, rest }: Options): string[][] {
  const command = rest.length > 0 ? rest : ['echo'];
  const delimiter = flags.has('0') ? '\0' : cEscapes(value('d') ?? '');
  const pieces = text.split(delimiter || '\n');
  if (pieces.at(-1) === '') pieces.pop();
  const lines = delimiter ? pieces.map((piece) => [piece]) : pieces.map(words).filter((line) => line.length > 0);
  const mark = value('I') ?? (value('i') === '' ? '{}' : value('i'));
  if (mark !== undefined) {
    // Blanks do not split a line here, but quotes are still removed.
    const whole = (line: string): string => words(line.trimStart().replace(/ /g, '\0')).join('\t').replace(/\0/g, ' ');
    const items = delimiter ? pieces : pieces.map(whole).filter((item) => item !== '');
    return items.map((item) => command.map((word) => word.replaceAll(mark, () => item)));
  }
  const groups =
    value('L') === undefined
      ? inGroups(lines.flat(), Number(value('n') ?? Infinity))
      : inGroups(lines, Number(value('L'))).map((group) => group.flat());
  return (groups.length > 0 || flags.has('r') ? groups : [[]]).map((group) => [...command, ...group]);
}

interface Work {
  /** Those that have not ended yet. */
  readonly commands: readonly (readonly string[])[];
  readonly status: number;
}

/** xargs(1). */
export const xargs = tool(
  '0rtn:L:I:i::d:P:',
  async (process, options) => {
    if (!['n', 'L'].flatMap(options.values).every((count) => Number(count) >= 1))
      return misused(process, 'value for -n option should be >= 1');
    const { world, env, cwd, stdout, stderr, progress } = process;
    const earlier = progress.state<Work>();
    const waiting = earlier?.commands ?? commandsOf(await readAll(process), options);
    const commands = waiting.values();
    const unfinished = new Set(waiting);
    const stdin = { read: (): Promise<undefined> => Promise.resolve(undefined) };
    let status = earlier?.status ?? 0;
    progress.saveLater((): Work => ({ commands: [...unfinished], status }));
    const work = async (): Promise<void> => {
      for (const command of commands) {
        if (status > 123) return;
        if (options.flags.has('t')) process.error(`${command.join(' ')}\n`);
        try {
          const code = await world.spawn(command, { env, cwd, stdin, stdout, stderr, parent: process }).exited;
          if (code !== 0) status = Math.max(status, code === 255 ? 124 : 123);
        } catch {
          process.error(`xargs: ${command[0]}: No such file or directory\n`);
          status = 127;
        }
        unfinished.delete(command);
      }
    };
    // -P 0 means as many as possible.
    const workers = Math.min(Number(options.value('P') ?? 1) || Infinity, 64);
    await Promise.all(Array.from({ length: workers }, work));
    return status;
  },
  { null: '0', 'no-run-if-empty': 'r', verbose: 't', 'max-args': 'n', replace: 'i', delimiter: 'd', 'max-procs': 'P' },
  { stopAtFirst: true },
);
