import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { findCommandFile } from '../base/programs/command-file.ts';
import { loopbackCertificate } from '../cluster/ownership/loopback-certificate.ts';
import { INITIAL_RELEASE } from '../contracts/kubernetes.ts';
import { ContextConnection } from './connection.ts';
import { ContextCluster } from './context-cluster.ts';
import { listContexts, only, readKubeconfig } from './kubeconfig.ts';
import { kubectl, listen, temporaryFolder, writeKubeconfig, writeScript } from './testing.ts';

const { key, cert } = await loopbackCertificate(Date.now());
const EXEC = { apiVersion: 'client.authentication.k8s.io/v1', command: './login', interactiveMode: 'Never' };
const REFUSE = `printf '\\033[31mToken “old” has expired.\\033[0m\\nRun "cloud login".' >&2; exit 1`;
let folder: string;
let cluster: object;
let acceptedToken: string;
/** The messages of the notices that are shown now. */
let notices: Set<string>;
const opened: ContextCluster[] = [];
const at = (name: string): string => path.join(folder, name);
const reread = () => readKubeconfig({ KUBECONFIG: at('config') });
const issue = (token: string, expirationTimestamp?: string): string =>
  `echo '${JSON.stringify({ apiVersion: EXEC.apiVersion, kind: 'ExecCredential', status: { token, expirationTimestamp } })}'`;

beforeEach(async () => {
  folder = temporaryFolder();
  acceptedToken = 'first';
  notices = new Set();
  const server = createServer({ key, cert }, ({ headers, url = '' }, response) => {
    response.statusCode = headers.authorization === `Bearer ${acceptedToken}` ? 200 : 401;
    response.setHeader('content-type', 'application/json');
    if (url.includes('watch=true') && response.statusCode === 200) return response.flushHeaders();
    response.end(
      JSON.stringify({ gitVersion: INITIAL_RELEASE, metadata: { resourceVersion: '1' }, items: [], rows: [] }),
    );
  });
  cluster = { server: `https://127.0.0.1:${await listen(server)}`, 'certificate-authority-data': btoa(cert) };
  writeKubeconfig(at('config'), cluster, { exec: EXEC });
  writeScript(at('login'), issue('first'));
  vi.stubEnv('SHELL', '');
  return () => void vi.unstubAllEnvs();
});

afterEach(async () => {
  for (const context of opened.splice(0)) await context[Symbol.asyncDispose]();
});

async function openContext(mayChange = false): Promise<ContextCluster> {
  const context = new ContextCluster({
    name: 'work',
    config: reread(),
    reread,
    kubeconfigPath: at('contexts/terminal'),
    clock: new RealClock(),
    mayChange,
    prompter: {
      ask: () => Promise.resolve(false),
      notify({ message }, outdated) {
        notices.add(message);
        outdated?.addEventListener('abort', () => notices.delete(message));
      },
    },
  });
  opened.push(context);
  await context.start({ report() {} }, new AbortController().signal);
  await outageOf(context);
  return context;
}

async function outageOf(context: ContextCluster): Promise<string | undefined> {
  return (await context.capability('architecture')!.refresh()).outage;
}

describe.skipIf(process.platform === 'win32')('signing in', () => {
  it('finds a credential command that only .bashrc puts on PATH', async () => {
    writeScript(at('plug-ins/get-token'), issue('first'));
    writeFileSync(at('.bashrc'), 'PATH="$HOME/plug-ins:$PATH"');
    writeKubeconfig(at('config'), cluster, { exec: { ...EXEC, command: 'get-token', installHint: 'Ask the team.' } });
    const message = 'The credential command get-token was not found.';
    await expect(openContext()).rejects.toMatchObject({ message, remedy: 'Ask the team.' });
    const direct = await kubectl({ KUBECONFIG: at('config') }, 'version');
    expect(direct.output).toMatch(/executable get-token not found[^]*Ask the team/);
    vi.stubEnv('SHELL', findCommandFile('bash', process.env));
    vi.stubEnv('HOME', folder);
    expect((await openContext()).status.state).toBe('running');
  });

  it('says that the shell could not be asked, when .bashrc starts a program that is no shell', async () => {
    writeScript(at('plug-ins/get-token'), issue('first'));
    writeFileSync(at('.bashrc'), 'PATH="$HOME/plug-ins:$PATH"; exec false');
    writeKubeconfig(at('config'), cluster, { exec: { ...EXEC, command: 'get-token' } });
    vi.stubEnv('SHELL', findCommandFile('bash', process.env));
    vi.stubEnv('HOME', folder);
    await expect(openContext()).rejects.toThrow('your shell could not be asked');
  });

  it.each([
    [{ token: 'first' }, 'token'],
    [{ tokenFile: 'token' }, 'token'],
    [{ username: 'ada', password: 'secret' }, 'password'],
    [{ 'client-certificate-data': btoa(cert), 'client-key-data': btoa(key) }, 'certificate'],
  ])('runs no credential command beside a static credential, as kubectl does (%#)', async (user, authentication) => {
    writeFileSync(at('token'), 'first');
    writeScript(at('login'), `: > "$0.ran"; ${issue('other')}`);
    writeKubeconfig(at('config'), cluster, { ...user, exec: EXEC });
    const connection = new ContextConnection(only(reread(), 'work'));
    onTestFinished(() => connection.dispose());
    const { statusCode } = (await connection.open({ method: 'GET', path: '/version' })).resume();
    const direct = await kubectl({ KUBECONFIG: at('config') }, 'get', '--raw', '/version');
    // The server accepts only the token.
    expect([statusCode === 200, direct.isOk]).toEqual([authentication === 'token', authentication === 'token']);
    expect(existsSync(at('login.ran'))).toBe(false);
    expect(listContexts(reread())[0]?.authentication).toBe(authentication);
  });

  it('does not call a sign-in expired that it never had', async () => {
    writeScript(at('login'), 'echo "No such profile." >&2; exit 1');
    const message = `The credential command ${at('login')} failed: No such profile.`;
    await expect(openContext()).rejects.toMatchObject({ message });
  });

  it.each([
    ['read-only', false],
    ['changeable', true],
  ])('calls it expired on a %s context, also in kubectl, until it is renewed', async (_, mayChange) => {
    const context = await openContext(mayChange);
    acceptedToken = 'second';
    writeScript(at('login'), REFUSE);
    // The first reading meets the 401.
    expect(await outageOf(context)).toMatch(/ha(s|ve) expired/);
    const expired = `Your sign-in to work has expired or was revoked. The credential command ${at('login')} failed: Token “old” has expired.`;
    expect(await outageOf(context)).toContain(expired);
    expect([...notices]).toEqual(['Token “old” has expired.\nRun "cloud login".']);
    const terminal = { KUBECONFIG: context.kubeconfigPath };
    const { output } = await kubectl(terminal, 'version');
    expect(output).toContain(`Warning: ${expired} Run "cloud login".`);
    expect(output).toContain('You must be logged in to the server');

    writeScript(at('login'), issue('second'));
    expect(await outageOf(context)).toBeUndefined();
    expect(context.status.state).toBe('running');
    expect([...notices]).toEqual([]);
    expect((await kubectl(terminal, 'version')).output).toContain(`Server Version: ${INITIAL_RELEASE}`);
  });

  it('tells a request what the credential command waits for, and lets the command go on', async () => {
    const connection = new ContextConnection(only(reread(), 'work'));
    onTestFinished(() => connection.dispose());
    writeScript(at('login'), issue('first', '2001-01-01T00:00:00Z'));
    await connection.signIn();
    const waitForUser = 'echo "Enter the code ABCD" >&2; until [ -e "$0.done" ]; do sleep 0.05; done';
    writeScript(at('login'), `${waitForUser}; : > "$0.ended"; ${issue('first')}`);
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const request = connection.open({ method: 'GET', path: '/version' }).catch((error: Error) => error.message);
    await expect.poll(() => connection.waitReason?.message, { timeout: 10_000 }).toContain('ABCD');
    vi.advanceTimersByTime(60_000);
    expect(await request).toBe(
      `Your sign-in to work has expired. The credential command ${at('login')} is waiting: Enter the code ABCD`,
    );
    writeFileSync(at('login.done'), '');
    await connection.signIn();
    expect(existsSync(at('login.ended'))).toBe(true);
    expect(connection.waitReason).toBeUndefined();
  });
});

it('takes a token that was renewed in the kubeconfig, unless the context now names another server', async () => {
  writeKubeconfig(at('config'), cluster, { token: 'first' });
  const context = await openContext();
  acceptedToken = 'second';
  expect(await outageOf(context)).toContain('have expired');
  writeFileSync(at('config'), '{');
  expect(await outageOf(context)).toContain('have expired');
  writeKubeconfig(at('config'), { ...cluster, server: 'https://127.0.0.1:1' }, { token: 'second' });
  expect(await outageOf(context)).toContain('have expired');
  writeKubeconfig(at('config'), cluster, { token: 'second' });
  expect(await outageOf(context)).toBeUndefined();
});
