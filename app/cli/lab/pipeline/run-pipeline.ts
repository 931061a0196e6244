// `lab pipeline`: runs kubectl without a shell, so that a file means the same on every system.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import type {
  PipelineOutcome,
  PipelineReport,
  PipelineWorkloads,
  RanCommand,
} from '../../../contracts/lab/pipeline.ts';
import { onWindowsCtrlC } from '../windows-console.ts';
import { effectsOf } from './effects.ts';
import { argumentsOf, readPipeline } from './pipeline-file.ts';

const KEPT_OUTPUT = 20_000;

type Kubectl = (args: readonly string[]) => Promise<{ passed: boolean; output: string }>;

interface Run {
  readonly pipeline: Readonly<Record<RanCommand['list'], readonly string[]>>;
  readonly kubectl: Kubectl;
  readonly observe: () => Promise<PipelineWorkloads>;
  /** Those that have ended. */
  readonly commands: RanCommand[];
}

const print = (line: string): Promise<unknown> => new Promise((done) => process.stdout.write(`${line}\n`, done));

async function send(socket: Socket, report: PipelineReport, verb = '__report'): Promise<string> {
  socket.write(`${JSON.stringify(['pipeline', verb, JSON.stringify(report)])}\n`);
  const answer = await readAll(socket);
  if (answer === '') throw new Error('the cluster closed before it answered.');
  const { code, output } = JSON.parse(answer) as { code: number; output: string };
  if (code !== 0) throw new Error(output.replace(/^lab: /, '').trim());
  return output.trim();
}

/** The bundled one in Orrery's terminals. */
function findKubectl(): string {
  const { ORRERY_TOOLS = '', PATH = '' } = process.env;
  const found = [ORRERY_TOOLS, ...PATH.split(path.delimiter)]
    .map((folder) => path.join(folder, process.platform === 'win32' ? 'kubectl.exe' : 'kubectl'))
    .find((file) => path.isAbsolute(file) && existsSync(file));
  if (!found) throw new Error('a pipeline needs kubectl, which is not on the PATH');
  return found;
}

function kubectlIn(cwd: string, kubeconfig: string, { namespace, serviceAccount }: PipelineReport): Kubectl {
  const file = findKubectl();
  const home = mkdtempSync(path.join(tmpdir(), 'orrery-pipeline-'));
  process.once('exit', () => rmSync(home, { recursive: true, force: true, maxRetries: 3 }));
  const env = {
    PATH: '',
    HOME: home,
    KUBERC: 'off',
    KUBECACHEDIR: process.env['KUBECACHEDIR'] ?? home,
    KUBECONFIG: kubeconfig,
  };
  const identity = [`--as=system:serviceaccount:${namespace}:${serviceAccount}`, `--namespace=${namespace}`];
  return async (args) => {
    const child = spawn(file, [...identity, ...args], {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsHide: true,
    });
    const kill = (): void => void child.kill();
    process.prependOnceListener('exit', kill);
    let output = '';
    child.stdout.on('data', (data: Buffer) => {
      process.stdout.write(data);
      output = (output + data.toString()).slice(-KEPT_OUTPUT);
    });
    child.stderr.on('data', (data: Buffer) => process.stderr.write(data));
    await once(child, 'close');
    process.off('exit', kill);
    return { passed: child.exitCode === 0, output };
  };
}

async function runUntilFailure(list: RanCommand['list'], run: Run): Promise<PipelineOutcome> {
  const lines = run.pipeline[list];
  const label = list === 'steps' ? 'step' : list;
  const passed: string[] = [];
  for (const line of lines) {
    await print(`[${label} ${passed.length + 1}/${lines.length}] ${line}`);
    const before = await run.observe();
    const result = await run.kubectl(argumentsOf(line));
    run.commands.push({ list, line, passed: result.passed, ...effectsOf(before, await run.observe(), result.output) });
    if (!result.passed) return { passed, failed: line };
    passed.push(line);
  }
  return { passed };
}

/** @returns the exit code */
export async function runPipeline([file, ...rest]: readonly string[], connect: () => Socket): Promise<number> {
  try {
    if (!file || rest.length > 0) throw new Error('usage: lab pipeline FILE');
    const pipeline = readPipeline(file);
    const account = { serviceAccount: pipeline.serviceAccount, namespace: pipeline.namespace };
    const kubectl = kubectlIn(path.dirname(file), await send(connect(), account), account);
    const interrupt = (): never => process.exit(130);
    process.once('SIGINT', interrupt);
    onWindowsCtrlC(interrupt);
    const observe = async (): Promise<PipelineWorkloads> =>
      JSON.parse(await send(connect(), account, '__observe')) as PipelineWorkloads;
    const run: Run = { pipeline, kubectl, observe, commands: [] };
    const prepare = await runUntilFailure('prepare', run);
    const steps = prepare.failed ? undefined : await runUntilFailure('steps', run);
    const onFailure = steps?.failed ? await runUntilFailure('onFailure', run) : undefined;
    await print(await send(connect(), { ...account, prepare, steps, onFailure, commands: run.commands }));
    return steps && !steps.failed ? 0 : 1;
  } catch (error) {
    await new Promise((done) => process.stderr.write(`lab: ${(error as Error).message}\n`, done));
    return 1;
  }
}
