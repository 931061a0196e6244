import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';
import { OrreryError } from '../base/errors/index.ts';
import { batchArguments, findCommandFile, isBatchFile } from '../base/programs/command-file.ts';
import type { Environment } from './shell-environment.ts';
import type { Exec } from './user-fields.ts';

const answerSchema = z.object({
  status: z.object({
    token: z.string().nullish(),
    clientCertificateData: z.string().nullish(),
    clientKeyData: z.string().nullish(),
    expirationTimestamp: z.string().nullish(),
  }),
});

export type IssuedCredential = z.infer<typeof answerSchema>['status'];

type Command = ChildProcessByStdio<null, Readable, Readable>;

interface RunOptions {
  readonly environment: Environment;
  /** The user's shell did not tell its variables, so `environment` may lack their PATH. */
  readonly isShellSilent?: boolean;
  readonly platform: string;
  /** Receives all error output so far, whenever there is more. */
  readonly onOutput: (text: string) => void;
  readonly signal: AbortSignal;
}

const SHOWN_CHARACTERS = 600;
/** A failed command's message is in the pipe by its exit, so this only has to cover reading it. */
const LAST_WORDS_MS = 250;
const SIGN_IN_AGAIN = 'Sign in again, as for kubectl.';

/** Runs a kubeconfig's credential command. The client library would hold back its error output, where a sign-in shows its code. */
export async function runCredentialCommand(exec: Exec, options: RunOptions): Promise<IssuedCredential> {
  const child = start(exec, options);
  let printed = '';
  let said = '';
  const onErrorOutput = (text: string): void => {
    said = (said + stripVTControlCharacters(text)).slice(-SHOWN_CHARACTERS);
    if (said.trim()) options.onOutput(said.trim());
  };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
  child.stderr.setEncoding('utf8').on('data', onErrorOutput);
  try {
    const code = await exitCodeOf(child, options.signal).catch((error: Error) => {
      throw options.signal.aborted ? error : notStarted(exec, options, error);
    });
    const credential = code === 0 ? parse(printed) : undefined;
    if (credential) return credential;
    await finished(child.stderr, { signal: AbortSignal.timeout(LAST_WORDS_MS) }).catch(() => undefined);
    const reason = code === 0 ? 'printed no credential.' : `failed${said.trim() ? `: ${said.trim()}` : '.'}`;
    throw failure(exec, reason, SIGN_IN_AGAIN);
  } finally {
    // What a browser writes there is no prompt. It is read and dropped, because a closed pipe could end the browser.
    child.stderr.off('data', onErrorOutput).resume();
    if (child.stderr instanceof Socket) child.stderr.unref();
  }
}

/** As in client-go, it waits for the exit and the end of stdout. A browser that the command opened may keep stderr. */
function exitCodeOf(child: Command, signal: AbortSignal): Promise<number | null> {
  const exit = new Promise<number | null>((resolve, reject) => child.on('exit', resolve).on('error', reject));
  return Promise.all([exit, finished(child.stdout, { signal })]).then(([code]) => code);
}

function start(exec: Exec, options: RunOptions): Command {
  const { environment, platform, signal } = options;
  const added = Object.fromEntries((exec.env ?? []).map(({ name, value }) => [name, value]));
  const file = fileOf(exec, options);
  // Node.js would search the PATH that the kubeconfig gives the command, and kubectl searches the user's.
  const program = ('PATH' in added ? file : undefined) ?? exec.command ?? '';
  const isBatch = platform === 'win32' && file !== undefined && isBatchFile(file);
  return spawn(
    isBatch ? (process.env['ComSpec'] ?? 'cmd.exe') : program,
    isBatch ? argumentsForCmd(exec, file) : (exec.args ?? []),
    {
      env: { ...environment, ...added },
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsHide: true,
      windowsVerbatimArguments: isBatch,
      signal,
    },
  );
}

function fileOf({ command = '' }: Exec, { environment, platform }: RunOptions): string | undefined {
  return findCommandFile(command, environment, '.', platform);
}

function argumentsForCmd(exec: Exec, file: string): string[] {
  try {
    return batchArguments([file, ...(exec.args ?? [])]);
  } catch {
    // The error quotes the argument, which may be a secret.
    const reason = 'is a batch file, so its path and arguments cannot contain quotes, % or line breaks.';
    throw failure(exec, reason, 'In the kubeconfig, name the program that it starts.');
  }
}

/** The error alone misleads: an unreadable folder on PATH gives EACCES, and a missing interpreter ENOENT. */
function notStarted(exec: Exec, options: RunOptions, { code, message }: NodeJS.ErrnoException): OrreryError {
  const file = fileOf(exec, options);
  const install = exec.installHint?.trim() || 'Install it, or give its full path in the kubeconfig.';
  if (!file && options.isShellSilent && !exec.command?.includes('/'))
    return failure(
      exec,
      "is not on Orrery's PATH, and your shell could not be asked for its own.",
      `If kubectl finds it, start Orrery from that terminal. Otherwise: ${install}`,
    );
  if (!file) return failure(exec, 'was not found.', install);
  if (code === 'EACCES') return failure(exec, 'is not executable.', `Check the permissions of ${file}.`);
  if (code === 'ENOENT')
    return failure(exec, 'needs an interpreter that was not found.', `Check the first line of ${file}.`);
  return failure(exec, `could not be started: ${message}.`, install);
}

function failure({ command = '' }: Exec, reason: string, remedy: string): OrreryError {
  return new OrreryError('credential-command', `The credential command ${command} ${reason}`, { remedy });
}

function parse(text: string): IssuedCredential | undefined {
  try {
    return answerSchema.parse(JSON.parse(text)).status;
  } catch {
    return undefined;
  }
}
