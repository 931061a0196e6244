// Watches the app from outside, so that a crash or a hang names its stage too. The stages are in renderer/shell/self-test.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import {
  SELF_TEST_FILE,
  SELF_TEST_PREFIX,
  SELF_TEST_RUNS,
  type SelfTestEvent,
  type SelfTestRun,
} from '../../contracts/ipc/self-test.ts';

interface SelfTestOptions {
  readonly command: readonly string[];
  readonly print: (line: string) => void;
  readonly signal?: AbortSignal;
  readonly stageLimitMs?: number;
}

interface Failure {
  readonly stage: string;
  readonly reason: string;
}

/** Longer than the window waits by itself, because its own message says more. */
const STAGE_LIMIT_MS = 180_000;
/** A process that the app left behind can hold its output open. */
const LAST_OUTPUT_MS = 2_000;
const SHOWN_LINES = 15;
const FIRST_STAGE = { first: 'open the window', again: 'open the window again' };

/** Prints one line for each stage. @returns whether all have passed */
export async function selfTest(options: SelfTestOptions): Promise<boolean> {
  const { print } = options;
  const data = mkdtempSync(path.join(tmpdir(), 'orrery-test-'));
  try {
    for (const run of SELF_TEST_RUNS) {
      const failure = await runApp(run, data, options);
      if (!failure) continue;
      const details = [...stripVTControlCharacters(failure.reason).split(/[\r\n]+/), ...loggedProblems(data)];
      print(`FAIL  ${failure.stage}`);
      for (const line of details) if (line.trim()) print(`      ${line}`);
      print(`The self-test failed at "${failure.stage}".`);
      return false;
    }
    print('The self-test passed.');
    return true;
  } finally {
    // On Windows, the app's other processes release their files a moment later.
    await rm(data, { recursive: true, force: true, maxRetries: 10 }).catch(() =>
      print(`${data} could not be removed.`),
    );
  }
}

async function runApp(run: SelfTestRun, data: string, options: SelfTestOptions): Promise<Failure | undefined> {
  const { command, print, signal, stageLimitMs = STAGE_LIMIT_MS } = options;
  const [executable = '', ...args] = command;
  writeFileSync(path.join(data, SELF_TEST_FILE), run);
  const app = spawn(executable, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: environmentFor(data),
    signal,
    killSignal: 'SIGKILL',
  });
  let stage = FIRST_STAGE[run];
  let reason: string | undefined;
  let hasPassed = false;
  const errorLines: string[] = [];
  const watchdog = setTimeout(() => {
    reason ??= `The app did not answer for ${stageLimitMs / 1_000} seconds.`;
    app.kill('SIGKILL');
  }, stageLimitMs);

  createInterface(app.stderr).on('line', (line) => errorLines.push(line));
  createInterface(app.stdout).on('line', (line) => {
    if (!line.startsWith(SELF_TEST_PREFIX) || reason !== undefined) return;
    const event = JSON.parse(line.slice(SELF_TEST_PREFIX.length)) as SelfTestEvent;
    watchdog.refresh();
    if (event.type === 'failed') return void (reason = event.reason);
    print(`ok    ${stage}`);
    hasPassed = event.type === 'passed';
    stage = event.type === 'stage' ? event.name : 'quit';
  });
  app.on('error', (error) => (reason ??= signal?.aborted ? 'The self-test was interrupted.' : error.message));
  await new Promise((resolve) => {
    app.on('close', resolve);
    app.on('exit', () => setTimeout(resolve, LAST_OUTPUT_MS).unref());
  });
  clearTimeout(watchdog);
  app.stdout.destroy();
  app.stderr.destroy();

  if (hasPassed && app.exitCode === 0) return undefined;
  const ending = `The app ended with ${app.signalCode ?? `exit code ${app.exitCode}`}.`;
  return { stage, reason: reason ?? [ending, ...errorLines.slice(-SHOWN_LINES)].join('\n') };
}

function environmentFor(data: string): NodeJS.ProcessEnv {
  return {
    ...process.env,
    ELECTRON_RUN_AS_NODE: undefined,
    ORRERY_DATA: data,
    // Neither file exists, so the app finds none of the learner's clusters.
    KUBECONFIG: path.join(data, 'no-contexts'),
    DOCKER_HOST: `unix://${path.join(data, 'no-docker.sock')}`,
  };
}

/** The first ones, which the others usually follow from. */
function loggedProblems(data: string): string[] {
  const file = path.join(data, 'logs/orrery.log');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
  const problems = lines.flatMap((line) => /\[(?:warn|error)\] +(.+)/.exec(line)?.[1] ?? []);
  return [...new Set(problems)].slice(0, SHOWN_LINES).map((problem) => `log: ${problem}`);
}
