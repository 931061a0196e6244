// The real `kubectl diff` starts a program of the learner's computer. Here, a server-side dry run and a read supply the
// two sides, and the node's own diff compares them.
import { stringify } from 'yaml';
import type { Process } from '../../linux/processes/process.ts';
import { BytePipe } from '../../machinery/streams.ts';
import { ShellPipe } from '../../userland/shell/pipes.ts';
import { formatCommandLine, isSwitchedOn, type CommandLine, type Flag } from './command-line.ts';
import { refusal } from './refusal.ts';

interface Compared {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string; annotations?: Record<string, string> };
  data?: Record<string, string>;
  items?: Compared[];
}

/** 1 means that there are differences. */
const FAILED = 2;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const APPLY_FLAGS = /^(filename|kustomize|recursive|selector|server-side|force-conflicts|field-manager|namespace)$/;
const AS_JSON: Flag = { name: 'output', value: 'json' };
const KUBECTL_YAML = {
  version: '1.1',
  indentSeq: false,
  sortMapEntries: true,
  lineWidth: 0,
  singleQuote: true,
} as const;

export async function kubectlDiff(process: Process, line: CommandLine): Promise<number> {
  if (isSwitchedOn(line, 'prune')) throw refusal('kubectl diff --prune');
  // The number of parallel requests does not change the result.
  const given = line.flags.filter(({ name }) => name !== 'concurrency' && name !== 'prune');
  const dryRun = [...given, { name: 'dry-run', value: 'server' }, AS_JSON];
  const merged = await objectsFrom(process, { ...line, command: 'apply', flags: dryRun }, process.stdin);
  if (!merged) return FAILED;
  const flags = [
    ...given.filter(({ name }) => !APPLY_FLAGS.test(name)),
    { name: 'filename', value: '-' },
    { name: 'ignore-not-found', value: undefined },
    AS_JSON,
  ];
  const wanted = ShellPipe.filled(Buffer.from(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: merged })));
  const live = await objectsFrom(process, { ...line, command: 'get', flags }, wanted);
  return live ? compare(process, live, merged) : FAILED;
}

/** Undefined: kubectl failed, and has said why. */
async function objectsFrom(
  process: Process,
  line: CommandLine,
  stdin: Process['stdin'],
): Promise<Compared[] | undefined> {
  const { world, env, cwd, stderr } = process;
  const stdout = new BytePipe();
  const argv = [process.argv[0]!, ...formatCommandLine(line)];
  const { exited } = world.spawn(argv, { env, cwd, stdin, stdout, stderr, parent: process });
  void exited.then(() => stdout.end());
  const chunks: Uint8Array[] = [];
  for await (const chunk of stdout) chunks.push(chunk);
  if ((await exited) !== 0) return undefined;
  // With --server-side, kubectl prints one object after another instead of a List.
  const texts = Buffer.concat(chunks)
    .toString()
    .split(/(?<=^\}\n)/m)
    .filter((text) => text.trim() !== '');
  return texts.map((text) => JSON.parse(text) as Compared).flatMap((object) => object.items ?? object);
}

function fileNameOf({ apiVersion, kind, metadata }: Compared): string {
  return `${apiVersion.replace('/', '.')}.${kind}.${metadata.namespace ?? ''}.${metadata.name}`;
}

/** Unlike apply, diff does not write the annotation. */
function keepLastApplied(live: Compared | undefined, { metadata }: Compared): void {
  const applied = live?.metadata.annotations?.[LAST_APPLIED];
  if (applied !== undefined) metadata.annotations = { ...metadata.annotations, [LAST_APPLIED]: applied };
  else delete metadata.annotations?.[LAST_APPLIED];
  if (Object.keys(metadata.annotations ?? {}).length === 0) delete metadata.annotations;
}

function maskValues(before: Record<string, string> = {}, after: Record<string, string> = {}): void {
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const isChanged = key in before && key in after && before[key] !== after[key];
    if (key in before) before[key] = isChanged ? '*** (before)' : '***';
    if (key in after) after[key] = isChanged ? '*** (after)' : '***';
  }
}

async function compare(process: Process, live: readonly Compared[], merged: readonly Compared[]): Promise<number> {
  const { world, env, cwd, stdin, stdout, stderr, pid } = process;
  const folders = [`/tmp/LIVE-${pid}`, `/tmp/MERGED-${pid}`];
  const liveByName = new Map(live.map((object) => [fileNameOf(object), object]));
  try {
    for (const folder of folders) world.files.makeDirectories(folder);
    for (const after of merged) {
      const name = fileNameOf(after);
      const before = liveByName.get(name);
      keepLastApplied(before, after);
      if (after.kind === 'Secret') maskValues(before?.data, after.data);
      world.files.write(`${folders[0]}/${name}`, before ? stringify(before, KUBECTL_YAML) : '');
      world.files.write(`${folders[1]}/${name}`, stringify(after, KUBECTL_YAML));
    }
    const argv = ['diff', '-u', '-N', ...folders];
    return await world.spawn(argv, { env, cwd, stdin, stdout, stderr, parent: process }).exited;
  } finally {
    for (const folder of folders.filter((one) => world.files.isDirectory(one))) world.files.removeTree(folder);
  }
}
