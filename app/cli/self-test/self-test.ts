// Watches the app from outside, so that a crash or a hang names its stage too. The stages are in renderer/shell/self-test.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import {
  SELF_TEST_FILE,
  SELF_TEST_REPORT,
  SELF_TEST_RUNS,
  type SelfTestLine,
  type SelfTestRun,
} from '../../contracts/ipc/self-test.ts';
import { StartedApp } from './started-app.ts';

interface SelfTestOptions {
  readonly command: readonly string[];
  /** Set if the command is a desktop's launcher, which passes no variable on: the app's usual data folder. */
  readonly desktopData?: string;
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
const POLL_MS = 50;
/** Many home folders have spaces and accents. */
const FOLDER_PREFIX = 'orrery-test-café crème-';
const SHOWN_LINES = 15;
const FIRST_STAGE = { first: 'open the window', again: 'open the window again' };

/** Prints one line for each stage. @returns whether all have passed */
export async function selfTest(options: SelfTestOptions): Promise<boolean> {
  const { print, desktopData } = options;
  if (desktopData !== undefined && existsSync(desktopData)) {
    print(`${desktopData} exists and may hold your work. Run this test in an account that has never opened Orrery.`);
    return false;
  }
  const data = desktopData ?? mkdtempSync(path.join(tmpdir(), FOLDER_PREFIX));
  mkdirSync(data, { recursive: true });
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
  const { command, desktopData, print, signal, stageLimitMs = STAGE_LIMIT_MS } = options;
  writeFileSync(path.join(data, SELF_TEST_FILE), run);
  const newLines = startReport(data);
  const app = new StartedApp(command, data, desktopData !== undefined);
  let stage = FIRST_STAGE[run];
  let reason: string | undefined;
  let heardAt = performance.now();
  const seen = new Set<SelfTestLine['type']>();

  function take(line: SelfTestLine): void {
    heardAt = performance.now();
    seen.add(line.type);
    if (line.type === 'started') app.pid = line.pid;
    else if (line.type === 'failed') reason ??= line.reason;
    else if (line.type !== 'quit' && reason === undefined) {
      print(`ok    ${stage}`);
      stage = line.type === 'stage' ? line.name : 'quit';
    }
  }

  try {
    for (let hasEnded = false; !hasEnded;) {
      await delay(POLL_MS);
      // Asked first, so that the app's last lines are read too.
      hasEnded = app.hasEnded;
      newLines().forEach(take);
      if (signal?.aborted) return { stage, reason: 'The self-test was interrupted.' };
      if (performance.now() - heardAt > stageLimitMs)
        return { stage, reason: reason ?? `The app did not answer for ${stageLimitMs / 1_000} seconds.` };
    }
    if (seen.has('passed') && seen.has('quit') && !app.hasBadExit) return undefined;
    return { stage, reason: reason ?? (await app.describeEnd()) };
  } finally {
    app.dispose();
  }
}

/** @returns a function that reads the whole lines which were added since its last call */
function startReport(data: string): () => SelfTestLine[] {
  const file = path.join(data, SELF_TEST_REPORT);
  writeFileSync(file, '');
  let readCount = 0;
  return () => {
    const lines = readFileSync(file, 'utf8').split('\n').slice(readCount, -1);
    readCount += lines.length;
    return lines.map((line) => JSON.parse(line) as SelfTestLine);
  };
}

/** The first ones, which the others usually follow from. */
function loggedProblems(data: string): string[] {
  const file = path.join(data, 'logs/orrery.log');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
  const problems = lines.flatMap((line) => /\[(?:warn|error)\] +(.+)/.exec(line)?.[1] ?? []);
  return [...new Set(problems)].slice(0, SHOWN_LINES).map((problem) => `log: ${problem}`);
}
