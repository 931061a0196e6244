import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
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
  vi.stubEnv('KUBERC', 'off');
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

describe.skipIf(process.platform === 'win32')("the user's kuberc", () => {
  const preference = (fields: string, version = 'v1beta1'): string =>
    `apiVersion: kubectl.config.k8s.io/${version}\nkind: Preference\n${fields}\n`;
  const allowing = (entries: string): string =>
    preference(`credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [${entries}]`);
  const DENY_ALL = preference('credentialPluginPolicy: DenyAll');
  const NAMED = { KUBERC: 'HERE/.kube/kuberc' };

  /** HERE stands for the test's folder. PATH has `unusable`, whose `login` is not executable, and then `bin`. */
  it.each<[string, string, RegExp | 'runs', Record<string, string>?, string?]>([
    ['DenyAll', DENY_ALL, /kuberc denies all/],
    ['DenyAll with CRLF', DENY_ALL.replaceAll('\n', '\r\n'), /denies all/],
    ['DenyAll after a damaged document', `a: [\n---\n${DENY_ALL}`, /denies all/],
    ['DenyAll beside an unknown field', `${DENY_ALL}colour: red`, /denies all/],
    ['DenyAll in a named file', DENY_ALL, /denies all/, { ...NAMED, HOME: 'HERE/bin' }],
    ['DenyAll that KUBERC turns off', DENY_ALL, 'runs', { KUBERC: 'off' }],
    ['DenyAll without the feature', DENY_ALL, 'runs', { KUBECTL_KUBERC: 'False' }],
    ['DenyAll in v1alpha1', preference('credentialPluginPolicy: DenyAll', 'v1alpha1'), 'runs'],
    ['DenyAll after another Preference', `${preference('')}---\n${DENY_ALL}`, 'runs'],
    ['AllowAll', preference('credentialPluginPolicy: AllowAll'), 'runs'],
    ['a listed name', allowing('{command: login}'), 'runs'],
    ['a listed name in the earlier spelling', allowing('{name: login}'), 'runs'],
    ['the listed path of a name', allowing('{command: HERE/bin/login}'), 'runs'],
    ['the listed name of a path', allowing('{command: login}'), 'runs', {}, './bin/login'],
    ['a listed name that leads elsewhere', allowing('{command: login}'), /does not allow it/, {}, './other/login'],
    ['a listed file that would not run', allowing('{command: HERE/unusable/login}'), /does not allow it/],
    ['another name', allowing('{command: other}'), /does not allow it/],
    ['a command that is not found', allowing('{command: login}'), /does not allow it/, {}, 'missing'],
    ['an empty allowlist', allowing(''), /needs a credentialPluginAllowlist/],
    ['an empty entry', allowing('{command: login}, {}'), /entry 2 /],
    ['an entry that is not normalized', allowing('{command: login}, {command: ./a}'), /entry 2 /],
    ['an allowlist without its policy', preference('credentialPluginAllowlist: [{command: login}]'), /needs the/],
    ['an unknown policy', preference('credentialPluginPolicy: denyall'), /denyall is unknown/],
    ['a damaged file', 'a: [', 'runs'],
    ['a damaged named file', 'a: [', /no valid Preference/, NAMED],
    ['two commands in one entry', allowing('{command: login, name: a}'), /no valid Preference/, NAMED],
    ['an empty named file', '', 'runs', NAMED],
    ['a missing named file', '', /cannot be read/, { KUBERC: 'HERE/missing' }],
  ])('decides as it does for kubectl: %s', async (_, kuberc, expected, own = {}, command = 'login') => {
    const placed = (text: string): string => text.replaceAll('HERE', folder);
    for (const name of ['bin/login', 'other/login']) writeScript(at(name), `: > "${at('ran')}"; ${issue('first')}`);
    for (const name of ['.kube', 'unusable']) mkdirSync(at(name));
    writeFileSync(at('unusable/login'), '');
    writeFileSync(at('.kube/kuberc'), placed(kuberc));
    writeKubeconfig(at('config'), cluster, { exec: { ...EXEC, command } });
    const given = { HOME: 'HERE', PATH: 'HERE/unusable:HERE/bin', KUBERC: '', KUBECTL_KUBERC: '', ...own };
    const variables = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, placed(value)]));

    await kubectl({ ...variables, KUBECONFIG: at('config') }, 'get', '--raw', '/version');
    expect(existsSync(at('ran')), 'by kubectl').toBe(expected === 'runs');
    rmSync(at('ran'), { force: true });

    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
    if (expected === 'runs') await openContext();
    else await expect(openContext()).rejects.toThrow(expected);
    expect(existsSync(at('ran'))).toBe(expected === 'runs');
  });
});
