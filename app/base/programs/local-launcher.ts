import { spawn, spawnSync, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import type { Disposable } from '../lifecycle/index.ts';
import { batchArguments, findCommandFile, isBatchFile, isFile } from './command-file.ts';
import type { Launch, Launcher, ProgramExit, ProgramState, RunningProgram } from './launcher.ts';
import { withNodeOptionsAside, withUsersNodeOptions } from './node-options.ts';
import { guardAgainstOrphan } from './orphan-guard.ts';
import { OutputLimit } from './output-limit.ts';

export interface LocalLauncherOptions {
  /** A JavaScript file as the first word runs on Orrery's runtime. */
  readonly command: readonly string[];
  /** The folder with the bundled `program-runtime.mjs`. */
  readonly bundles: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly cwd?: string;
  readonly print?: (text: string) => void;
}

const ENDING_SIGNALS = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const;
const KEPT_OUTPUT = 4_000;
const LONGEST_QUOTE = 200;
/** Output can arrive after the exit, but a process that the program left behind can keep its pipes open for ever. */
const LAST_OUTPUT_MS = 500;
/** They would lead a client to another cluster, or change how Electron and Node.js start. */
const DROPPED = /^(KUBERNETES_(SERVICE_|MASTER)|ELECTRON_RUN_AS_NODE$)/i;

export const isJavaScript = (file: string): boolean => /\.[cm]?js$/i.test(file);

/** The words of a command that name files. */
export function filesIn(command: readonly string[], cwd = '.'): string[] {
  return command.map((word) => path.resolve(cwd, word)).filter(isFile);
}

/** Runs a program on this computer. Only a command that the learner gave may lead here. */
export class LocalLauncher implements Launcher {
  readonly name: string;
  readonly #options: LocalLauncherOptions;
  readonly #running = new Set<() => void>();
  /** Later output must not push it out of sight. */
  #printedError: string | undefined;
  /** The end of what the latest copies printed. */
  output = '';
  /** Why the command could not be started at all. */
  startError: string | undefined;

  constructor(options: LocalLauncherOptions) {
    const { command, cwd } = options;
    this.#options = options;
    this.name = path.basename(filesIn(command.slice(1), cwd)[0] ?? command[0] ?? '');
  }

  start(launch: Launch): RunningProgram {
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-program-'));
    const removeFolder = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    let child: ChildProcess;
    try {
      child = this.#spawn(this.#environment(launch, folder));
    } catch (error) {
      removeFolder();
      return { exited: Promise.resolve(this.#notStarted(error as Error)), kill() {}, probe: probeUnknown };
    }
    const guard = guardAgainstOrphan(child.pid, folder);
    const kill = (): void => {
      if (!this.#running.delete(kill)) return;
      killTree(child);
      removeFolder();
      guard?.dispose();
    };
    this.#running.add(kill);
    this.output = '';
    this.#printedError = undefined;
    const limit = new OutputLimit(this.#options.print);
    for (const stream of [child.stdout, child.stderr]) if (stream) this.#read(stream, limit);
    const exited = new Promise<ProgramExit>((resolve) => {
      child.on('error', (error) => {
        if (child.pid === undefined) resolve(this.#notStarted(error));
      });
      child.once('exit', (code, signal) => {
        const report = (): void => resolve(exitOf(code, signal, this.output));
        kill();
        child.once('close', report);
        setTimeout(report, LAST_OUTPUT_MS).unref();
      });
    }).finally(kill);
    return {
      exited,
      kill,
      probe: child.connected ? prober(child) : probeUnknown,
      printedError: () => this.#printedError,
    };
  }

  /** Programs have their own process group, so no signal of the terminal reaches them. */
  endWithProcess(exitCode = 1): Disposable {
    const killAll = (): void => this.killAll();
    const exit = (): never => process.exit(exitCode);
    process.once('exit', killAll);
    for (const signal of ENDING_SIGNALS) process.on(signal, exit);
    return {
      dispose() {
        process.off('exit', killAll);
        for (const signal of ENDING_SIGNALS) process.off(signal, exit);
      },
    };
  }

  killAll(): void {
    for (const kill of [...this.#running]) kill();
  }

  #spawn(env: NodeJS.ProcessEnv): ChildProcess {
    const { command, bundles, cwd } = this.#options;
    const [file = '', ...args] = command;
    const isWindows = process.platform === 'win32';
    // A process group of its own, so that what it starts can be killed with it.
    const options: SpawnOptions = {
      cwd,
      env: withUsersNodeOptions(env),
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: !isWindows,
      windowsHide: true,
    };
    if (isJavaScript(file))
      return spawn(process.execPath, [path.join(bundles, 'program-runtime.mjs'), ...command], {
        ...options,
        env: { ...withNodeOptionsAside(env), ELECTRON_RUN_AS_NODE: '1' },
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      });
    const found = isWindows && findCommandFile(file, env, cwd);
    if (!found || !isBatchFile(found)) return spawn(file, args, options);
    const shell = process.env['ComSpec'] ?? 'cmd.exe';
    return spawn(shell, batchArguments([found, ...args]), { ...options, windowsVerbatimArguments: true });
  }

  /** The error alone misleads: an unreadable folder on PATH gives EACCES, and a missing interpreter ENOENT. */
  #notStarted({ code = '', message }: NodeJS.ErrnoException): ProgramExit {
    const { command, environment, cwd } = this.#options;
    const [file = ''] = command;
    const reasons: Partial<Record<string, string>> = {
      ENOENT: 'needs an interpreter that was not found. Check its first line and its line ends',
      EACCES: 'is not executable',
    };
    const exists = isJavaScript(file) || findCommandFile(file, environment, cwd) !== undefined;
    const reason = exists ? (reasons[code] ?? `failed: ${message}`) : 'was not found';
    this.startError = `could not be started: ${file} ${reason}`;
    return { code: 127, summary: this.startError };
  }

  #read(stream: Readable, limit: OutputLimit): void {
    stream.setEncoding('utf8').on('data', (text: string) => {
      this.#printedError = errorIn(this.output.slice(this.output.lastIndexOf('\n') + 1) + text) ?? this.#printedError;
      this.output = (this.output + text).slice(-KEPT_OUTPUT);
      const pauseMs = limit.take(text, performance.now());
      if (pauseMs === 0) return;
      stream.pause();
      setTimeout(() => stream.resume(), pauseMs);
    });
  }

  #environment({ variables, files }: Launch, folder: string): NodeJS.ProcessEnv {
    const inherited = Object.entries(this.#options.environment).filter(([name]) => !DROPPED.test(name));
    const written = Object.entries(files).map(([variable, text]) => {
      const file = path.join(folder, variable.toLowerCase());
      writeFileSync(file, text, { mode: 0o600 });
      return [variable, file] as const;
    });
    const environment = Object.fromEntries([...inherited, ...written]);
    const noProxy = [environment['no_proxy'] ?? environment['NO_PROXY'], '127.0.0.1'].filter(Boolean).join(',');
    // Python holds its output back when it goes to a pipe.
    return { ...environment, ...variables, NO_PROXY: noProxy, no_proxy: noProxy, PYTHONUNBUFFERED: '1' };
  }
}

const probeUnknown: RunningProgram['probe'] = () => Promise.resolve('unknown');

function prober(child: ChildProcess): RunningProgram['probe'] {
  let answer: Promise<ProgramState> | undefined;
  return () =>
    (answer ??= new Promise<ProgramState>((resolve) => {
      child.once('message', (state: ProgramState) => resolve(state));
      child.send('probe', (error) => error && resolve('busy'));
    }).finally(() => (answer = undefined)));
}

function killTree({ pid, exitCode }: ChildProcess): void {
  if (pid === undefined) return;
  if (process.platform === 'win32') {
    if (exitCode === null) spawnSync('taskkill', ['/T', '/F', '/PID', String(pid)], { windowsHide: true });
    return;
  }
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // Every process of the group has ended already.
  }
}

function exitOf(code: number | null, signal: string | null, output: string): ProgramExit {
  const error = errorIn(output);
  if (code === null) return { code: 1, summary: `was ended by ${signal}${error ? ` (${error})` : ''}` };
  if (code === 0) return { code, summary: 'exited with code 0' };
  const reason = error ?? linesOf(output).at(-1);
  return { code, summary: `exited with code ${code}${reason ? ` (${reason.trim()})` : ''}` };
}

function linesOf(output: string): string[] {
  const lines = stripVTControlCharacters(output).trim().split(/\r?\n/);
  return lines.map((line) => line.slice(0, LONGEST_QUOTE));
}

function errorIn(output: string): string | undefined {
  return linesOf(output).findLast((line) => /^[\w.]*(Error|Exception|error|panic)\b.*:/.test(line));
}
