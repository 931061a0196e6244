import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:https';
import { connect, type AddressInfo, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { json } from 'node:stream/consumers';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { makeCertificates } from '../sim/apiserver/pki/pki.ts';
import { ContextConnection } from './connection.ts';
import { only, readKubeconfig } from './kubeconfig.ts';
import { proxyFor } from './proxy.ts';

const certificates = await makeCertificates(Date.now());
let folder: string;
/** Of a server that answers with the request's headers. */
let port: number;
const at = (name: string): string => path.join(folder, name);

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

beforeEach(async () => {
  // A credential command would get the variables of the developer's own shell.
  vi.stubEnv('SHELL', '');
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-connection-'));
  const { key, certificate: cert } = certificates.server;
  const server = createServer({ key, cert }, (request, response) => {
    response.statusCode = request.headers.authorization === 'Bearer revoked' ? 401 : 200;
    response.end(JSON.stringify(request.headers));
  });
  port = await listen(server);
  return () => {
    vi.unstubAllEnvs();
    server.close();
    rmSync(folder, { recursive: true });
  };
});

function open(user: object, host = '127.0.0.1', environment = {}, more = {}) {
  const cluster = {
    server: `https://${host}:${port}`,
    'tls-server-name': 'kubernetes',
    'certificate-authority': 'ca.crt',
    extensions: [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'team' } }],
    ...more,
  };
  const contexts = [{ name: 'a', context: { cluster: 'a', user: 'a' } }];
  writeFileSync(at('ca.crt'), certificates.authority.certificate);
  writeFileSync(
    at('config'),
    JSON.stringify({ clusters: [{ name: 'a', cluster }], users: [{ name: 'a', user }], contexts }),
  );
  const config = only(readKubeconfig({ KUBECONFIG: at('config'), ...environment }), 'a');
  const prompts: string[] = [];
  const connection = new ContextConnection(config, { onPrompt: (text) => prompts.push(text) });
  onTestFinished(() => connection.dispose());
  return {
    send: async () => json(await connection.open({ method: 'GET', path: '/' })),
    connection,
    prompts,
  };
}

it('sends the current token from tokenFile, and as-groups', async () => {
  const { send } = open({ tokenFile: 'token', as: 'alice', 'as-groups': ['dev', 'ops'] });
  for (const token of ['first', 'rotated']) {
    writeFileSync(at('token'), `${token}\n`);
    expect(await send()).toMatchObject({ authorization: `Bearer ${token}`, 'impersonate-group': 'dev, ops' });
  }
});

it.skipIf(process.platform === 'win32')(
  'runs a relative credential command once, with KUBERNETES_EXEC_INFO',
  async () => {
    const script = ['#!/bin/sh', 'echo "$KUBERNETES_EXEC_INFO" >> "$0.calls"', `echo '{"status":{"token":"issued"}}'`];
    writeFileSync(at('login'), script.join('\n'), { mode: 0o700 });
    const { send } = open({
      exec: { apiVersion: 'client.authentication.k8s.io/v1', command: './login', provideClusterInfo: true },
    });
    for (const headers of await Promise.all(Array.from({ length: 5 }, send)))
      expect(headers).toMatchObject({ authorization: 'Bearer issued' });
    const calls = readFileSync(at('login.calls'), 'utf8').trim().split('\n');
    expect(calls.map((line): unknown => JSON.parse(line))).toMatchObject([
      { kind: 'ExecCredential', spec: { interactive: false, cluster: { config: { audience: 'team' } } } },
    ]);
  },
);

it.skipIf(process.platform === 'win32')(
  'shows what a sign-in prints while it waits, and can be cancelled',
  async () => {
    writeFileSync(at('login'), '#!/bin/sh\necho "Enter the code ABCD" >&2\nexec sleep 600', { mode: 0o700 });
    const { connection, prompts } = open({ exec: { command: './login' } });
    const abort = new AbortController();
    const signedIn = connection.signIn(abort.signal);
    await expect.poll(() => prompts, { timeout: 10_000 }).toEqual(['Enter the code ABCD']);
    abort.abort();
    await expect(signedIn).rejects.toMatchObject({ name: 'AbortError' });
  },
);

it.skipIf(process.platform === 'win32')('runs the credential command again after a 401', async () => {
  const issue = (token: string) =>
    writeFileSync(at('login'), `#!/bin/sh\necho '{"status":{"token":"${token}"}}'`, { mode: 0o700 });
  issue('revoked');
  const { send } = open({ exec: { command: './login' } });
  await send();
  issue('renewed');
  expect(await send()).toMatchObject({ authorization: 'Bearer renewed' });
});

it('trusts the system’s authorities where the kubeconfig names none', async () => {
  writeFileSync(at('system.crt'), certificates.authority.certificate);
  vi.stubEnv('SSL_CERT_FILE', at('system.crt'));
  const { send } = open({ token: 'a' }, '127.0.0.1', {}, { 'certificate-authority': undefined });
  expect(await send()).toMatchObject({ authorization: 'Bearer a' });
});

it('connects through HTTPS_PROXY', async () => {
  const tunnels: unknown[] = [];
  const proxy = createHttpServer().on('connect', (request, socket) => {
    tunnels.push(request.url);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(port, '127.0.0.1'), socket, () => socket.destroy());
  });
  onTestFinished(() => void proxy.close());
  const { send } = open({ token: 'a' }, 'cluster.invalid', { HTTPS_PROXY: `127.0.0.1:${await listen(proxy)}` });
  expect(await send()).toMatchObject({ authorization: 'Bearer a' });
  expect(tunnels).toEqual([`cluster.invalid:${port}`]);
});

it.each([
  ['127.0.0.1:6443', '', false],
  ['[::1]', '', false],
  ['api.a.test', 'b.test, a.test', false],
  ['a.test', '.a.test', true],
  ['aa.test', 'a.test', true],
  ['a.test:6443', 'a.test:443', true],
  ['192.0.2.1', '192.0.2.0/24', false],
  ['a.test', '*', false],
])('%s with NO_PROXY=%s is proxied: %s', (host, NO_PROXY, isProxied) => {
  expect(proxyFor(`https://${host}`, { https_proxy: 'proxy.test', NO_PROXY }) !== undefined).toBe(isProxied);
});
