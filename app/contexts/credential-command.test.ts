import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { runCredentialCommand, type IssuedCredential } from './credential-command.ts';
import { temporaryFolder, writeScript } from './testing.ts';
import type { Exec } from './user-fields.ts';

const RECORD_AND_ISSUE = `printf '%s\\n' "$@" > "$0.args"; echo '{"status":{"token":"issued"}}'`;
let folder: string;
const at = (name: string): string => path.join(folder, name);
const argumentsOf = (name: string): string[] =>
  readFileSync(at(`${name}.args`), 'utf8')
    .trimEnd()
    .split('\n');

function run(exec: Exec, platform = 'linux'): Promise<IssuedCredential> {
  const { signal } = new AbortController();
  return runCredentialCommand(exec, { environment: { PATH: folder }, platform, onOutput() {}, signal });
}

describe.skipIf(process.platform === 'win32')('a credential command', () => {
  beforeEach(() => {
    folder = temporaryFolder();
    writeScript(at('cmd.exe'), RECORD_AND_ISSUE);
    vi.stubEnv('ComSpec', at('cmd.exe'));
    return () => void vi.unstubAllEnvs();
  });

  it('is found on the user’s PATH, also when the kubeconfig gives it another, and gets its arguments as text', async () => {
    writeScript(at('get-token'), RECORD_AND_ISSUE);
    const args = ['a b', '$HOME', '"%PATH%" & more'];
    expect(await run({ command: 'get-token', args, env: [{ name: 'PATH', value: at('other') }] })).toEqual({
      token: 'issued',
    });
    expect(argumentsOf('get-token')).toEqual(args);
  });

  it.each([
    ['Run the installer.\n', 'Run the installer.'],
    [undefined, 'Install it, or give its full path in the kubeconfig.'],
  ])('is named when it is missing, with the hint %j', async (installHint, remedy) => {
    const message = 'The credential command get-token was not found.';
    await expect(run({ command: 'get-token', installHint })).rejects.toMatchObject({ message, remedy });
  });

  describe('that leaves a browser running with its stderr', () => {
    /** It writes to stderr once the test lets it, and ends by itself when the test's folder is gone. */
    const OPEN_BROWSER = `(while [ -e "$0" ] && [ ! -e "$0.go" ]; do /bin/sleep 0.05; done; echo noise >&2; : > "$0.survived") >/dev/null &`;

    it('is finished at its exit, and the browser goes on unheard', async () => {
      writeScript(at('login'), `${OPEN_BROWSER}\n${RECORD_AND_ISSUE}`);
      const onOutput = vi.fn();
      const options = { environment: {}, platform: 'linux', onOutput, signal: new AbortController().signal };
      expect(await runCredentialCommand({ command: at('login') }, options)).toEqual({ token: 'issued' });
      writeFileSync(at('login.go'), '');
      await expect.poll(() => existsSync(at('login.survived')), { timeout: 10_000 }).toBe(true);
      expect(onOutput).not.toHaveBeenCalled();
    });

    it('fails with its own message', async () => {
      writeScript(at('login'), `${OPEN_BROWSER}\necho Denied. >&2; exit 1`);
      await expect(run({ command: 'login' })).rejects.toThrow('login failed: Denied.');
    });
  });

  it('is waited for until its stdout ends, also after its exit', async () => {
    writeScript(at('login'), `(/bin/sleep 0.1; ${RECORD_AND_ISSUE}) &`);
    expect(await run({ command: 'login' })).toEqual({ token: 'issued' });
  });

  it('is not called missing when it cannot start', async () => {
    writeFileSync(at('plain'), '');
    await expect(run({ command: 'plain' })).rejects.toThrow('plain is not executable');
    writeFileSync(at('script'), `#!${at('no-python')}\n`, { mode: 0o700 });
    await expect(run({ command: 'script' })).rejects.toThrow('script needs an interpreter');
  });

  it('goes through cmd.exe on Windows if it is a batch file, with quoted arguments', async () => {
    writeFileSync(at('get-token.cmd'), '');
    expect(await run({ command: 'get-token', args: ['--for', 'a&b'] }, 'win32')).toEqual({ token: 'issued' });
    expect(argumentsOf('cmd.exe').at(-1)).toMatch(/get-token\.cmd"? --for "a&b""$/);
    await expect(run({ command: 'get-token' })).rejects.toThrow('was not found');
  });

  it('is not given an argument that cmd.exe would interpret, and does not repeat it', async () => {
    writeFileSync(at('get-token.cmd'), '');
    await expect(run({ command: 'get-token', args: ['%secret%'] }, 'win32')).rejects.toMatchObject({
      message:
        'The credential command get-token is a batch file, so its path and arguments cannot contain quotes, % or line breaks.',
    });
  });

  it('starts directly on Windows if it is a program', async () => {
    writeScript(at('get-token.exe'), RECORD_AND_ISSUE);
    await run({ command: 'get-token.exe', args: ['100%'] }, 'win32');
    expect(argumentsOf('get-token.exe')).toEqual(['100%']);
  });
});
