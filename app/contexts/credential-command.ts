import { spawn, type ChildProcessByStdio } from 'node:child_process';
import type { Readable } from 'node:stream';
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

interface RunOptions {
  readonly environment: Environment;
  readonly platform: string;
  /** Receives all error output so far, whenever there is more. */
  readonly onOutput: (text: string) => void;
  readonly signal: AbortSignal;
}

const SHOWN_CHARACTERS = 600;
const SIGN_IN_AGAIN = 'Sign in again, as for kubectl.';

/** Runs a kubeconfig's credential command. The client library would hold back its error output, where a sign-in shows its code. */
export function runCredentialCommand(exec: Exec, options: RunOptions): Promise<IssuedCredential> {
  return new Promise((resolve, reject) => {
    const child = start(exec, options);
    let printed = '';
    let said = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      said = (said + stripVTControlCharacters(text)).slice(-SHOWN_CHARACTERS);
      if (said.trim()) options.onOutput(said.trim());
    });
    child.on('error', (error) => reject(options.signal.aborted ? error : notStarted(exec, options, error)));
    child.on('close', (code) => {
      const credential = code === 0 ? parse(printed) : undefined;
      if (credential) return resolve(credential);
      const reason = code === 0 ? 'printed no credential.' : `failed${said.trim() ? `: ${said.trim()}` : '.'}`;
      reject(failure(exec, reason, SIGN_IN_AGAIN));
    });
  });
}

function start(exec: Exec, options: RunOptions): ChildProcessByStdio<null, Readable, Readable> {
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
