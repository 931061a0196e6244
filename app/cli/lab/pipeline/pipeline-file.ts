// A pipeline may come with someone else's chapter, so its commands reach only this cluster and the files beside it.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { pipelineFile, type Pipeline } from '../../../contracts/lab/pipeline.ts';
import { fieldError, pipelineValue } from './pipeline-text.ts';

const FIELDS = Object.keys(pipelineFile.shape).join(', ');
const SUBCOMMANDS = ['annotate', 'apply', 'create', 'describe', 'get', 'logs', 'rollout', 'scale', 'set', 'wait'];
const SWITCHES = new Set(['--dry-run', '--overwrite', '--server-side', '--watch', '-w']);

const ANY = { pattern: /^[^-]/, wants: 'a value' };
const FILE = { pattern: /^(?!.*\.\.)[\w.][\w./ -]*$/, wants: "a path inside the pipeline's folder, written with /" };
const FORMAT = { pattern: /^(name|wide|yaml|json)$/, wants: 'name, wide, yaml or json' };
const VALUED_FLAGS = new Map([
  ['-f', FILE],
  ['--filename', FILE],
  ['-o', FORMAT],
  ['--output', FORMAT],
  ['--raw', { pattern: /^\/\w/, wants: 'a path on the API server' }],
  ...['-n', '--namespace', '-l', '--selector', '--for', '--timeout', '--to-revision', '--replicas', '--tail'].map(
    (flag) => [flag, ANY] as const,
  ),
]);

const QUOTED = /'([^']*)'|"([^"]*)"/g;
const WORD = /(?:'[^']*'|"[^"]*"|\S)+/g;

function wordsOf(line: string): string[] {
  const unquoted = line.trim().replaceAll(QUOTED, '');
  if (/['"]/.test(unquoted)) throw new Error('a quote is not closed');
  if (/[|&;<>$`\n]|\s-\s+kubectl/.test(unquoted))
    throw new Error('a step is one command, without a shell. Give each its own dash, indented like the others');
  return (line.match(WORD) ?? []).map((word) => word.replaceAll(QUOTED, '$1$2'));
}

const unknownFlag = (flag: string): Error =>
  new Error(`the flag ${flag} is not simulated in a pipeline. Use the terminal for it`);

/** Flags with a value may come first. After a switch, kubectl would skip a word and run the one after it. */
function subcommandOf([word = '', ...rest]: readonly string[]): string {
  if (!word.startsWith('-')) return word;
  const [flag = ''] = word.split('=');
  if (SWITCHES.has(flag)) throw new Error(`${flag} belongs after the subcommand`);
  if (!VALUED_FLAGS.has(flag)) throw unknownFlag(flag);
  return subcommandOf(flag === word ? rest.slice(1) : rest);
}

/** The arguments for kubectl. @throws what is not allowed */
export function argumentsOf(line: string): string[] {
  const [program, ...args] = wordsOf(line);
  if (program !== 'kubectl' || !SUBCOMMANDS.includes(subcommandOf(args)))
    throw new Error(`Orrery's pipelines run only kubectl ${SUBCOMMANDS.join(', ')}. Use the terminal for the rest`);
  for (const [index, word] of args.entries()) {
    const [flag = '', value = args[index + 1] ?? ''] = word.split(/=(.*)/s);
    if (!flag.startsWith('-') || SWITCHES.has(flag)) continue;
    const rule = VALUED_FLAGS.get(flag);
    if (!rule) throw unknownFlag(flag);
    if (!rule.pattern.test(value)) throw new Error(`${flag} needs ${rule.wants}`);
  }
  return args;
}

function naming<T>(place: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new Error(`${place}: ${(cause as Error).message}`, { cause });
  }
}

/** @throws the first mistake, so that no pipeline stops halfway because of one */
export function parsePipeline(source: string | Uint8Array): Pipeline {
  const { data, error } = pipelineFile.safeParse(pipelineValue(source));
  if (error) {
    const issue = error.issues.find(({ code }) => code === 'unrecognized_keys') ?? error.issues[0]!;
    if (issue.code === 'unrecognized_keys')
      throw fieldError(source, issue.keys[0]!, `there is no field ${issue.keys[0]}. A pipeline has ${FIELDS}`);
    throw fieldError(source, String(issue.path[0]), `${String(issue.path[0])} ${issue.message}`);
  }
  for (const line of [...data.prepare, ...data.steps, ...data.onFailure]) naming(line, () => argumentsOf(line));
  return data;
}

export function readPipeline(file: string): Pipeline {
  if (!existsSync(file) || !statSync(file).isFile()) throw new Error(`there is no file ${file}`);
  return naming(file, () => parsePipeline(readFileSync(file)));
}
