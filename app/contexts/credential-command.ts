import { spawn } from 'node:child_process';
import { withUsersNodeOptions } from '../base/programs/node-options.ts';
import { z } from 'zod';
import { OrreryError } from '../base/errors/index.ts';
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

const SHOWN_CHARACTERS = 600;

/**
 * Runs a kubeconfig's credential command. The client library would hold back its error output, where a sign-in shows its code.
 * @param onOutput receives all error output so far, whenever there is more
 */
export function runCredentialCommand(
  { command = '', args, env }: Exec,
  onOutput: (text: string) => void,
  signal: AbortSignal,
): Promise<IssuedCredential> {
  const added = Object.fromEntries((env ?? []).map(({ name, value }) => [name, value]));
  const child = spawn(command, args ?? [], {
    env: { ...withUsersNodeOptions(process.env), ...added },
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
    signal,
  });
  let printed = '';
  let said = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said = (said + text).slice(-SHOWN_CHARACTERS);
    if (said.trim()) onOutput(said.trim());
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (code) => {
      const credential = code === 0 ? parse(printed) : undefined;
      if (credential) return resolve(credential);
      const reason = code === 0 ? 'printed no credential' : `failed${said.trim() ? `: ${said.trim()}` : ''}`;
      const remedy = 'Sign in again, as for kubectl.';
      reject(new OrreryError('credential-command', `The credential command ${command} ${reason}`, { remedy }));
    });
  });
}

function parse(text: string): IssuedCredential | undefined {
  try {
    return answerSchema.parse(JSON.parse(text)).status;
  } catch {
    return undefined;
  }
}
