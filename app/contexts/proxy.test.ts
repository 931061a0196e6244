import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { loopbackCertificate } from '../cluster/ownership/loopback-certificate.ts';
import { makeCertificates } from '../sim/apiserver/pki/pki.ts';
import { ContextConnection } from './connection.ts';
import { listContexts, only, readKubeconfig } from './kubeconfig.ts';
import { kubectl, listen, temporaryFolder, writeKubeconfig } from './testing.ts';

const pki = await makeCertificates(Date.now());
/** It is valid for `localhost` too. */
const FOR_NAMES = { key: pki.server.key, cert: pki.server.certificate, authority: pki.authority.certificate };
const loopback = await loopbackCertificate(Date.now());
const FOR_ADDRESS = { ...loopback, authority: loopback.cert };
const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));
const GET = { method: 'GET', path: '/version' };

interface Socks {
  /** `user:password` */
  readonly login?: string;
  /** The reply to a request. 0 grants it. */
  readonly reply?: number;
}

/** RFC 1928 and 1929. Whatever host is asked for, it connects to that port of 127.0.0.1. */
async function speakSocks(socket: Socket, { login, reply = 0 }: Socks, asked: string[]): Promise<void> {
  const next = async (): Promise<Buffer> => ((await once(socket, 'data')) as [Buffer])[0];
  const method = login ? 2 : 0;
  if (!(await next()).subarray(2).includes(method)) return void socket.end(Buffer.of(5, 255));
  socket.write(Buffer.of(5, method));
  if (login) {
    const given = await next();
    const userEnd = 2 + given[1]!;
    const isRight = `${given.toString('utf8', 2, userEnd)}:${given.toString('utf8', userEnd + 1)}` === login;
    if (!isRight) return void socket.end(Buffer.of(1, 1));
    socket.write(Buffer.of(1, 0));
  }
  const request = await next();
  const isName = request[3] === 3;
  asked.push(isName ? request.subarray(5, -2).toString() : request.subarray(4, -2).join('.'));
  socket.write(Buffer.of(5, reply, 0, 1, 0, 0, 0, 0, 0, 0));
  if (reply !== 0) return void socket.end();
  pipeline(socket, connect(request.readUInt16BE(request.length - 2), '127.0.0.1'), socket, () => socket.destroy());
}

async function serveSocks(socks: Socks = {}, host?: string): Promise<{ port: number; asked: string[] }> {
  const asked: string[] = [];
  const server = createServer((socket) => void speakSocks(socket, socks, asked).catch(() => socket.destroy()));
  return { port: await listen(server, host), asked };
}

/** Whatever host is asked for, it connects to that port of 127.0.0.1. */
async function serveHttpProxy(host?: string): Promise<{ port: number; asked: string[] }> {
  const asked: string[] = [];
  const server = createHttpServer().on('connect', ({ url = '' }, socket) => {
    const colon = url.lastIndexOf(':');
    asked.push(url.slice(0, colon));
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(Number(url.slice(colon + 1)), '127.0.0.1'), socket, () => socket.destroy());
  });
  return { port: await listen(server, host), asked };
}

interface Target {
  readonly host?: string;
  readonly certificate?: typeof FOR_NAMES;
  readonly cluster?: object;
  readonly variables?: Record<string, string>;
}

/** A server that answers `ok`, never ends a watch, and echoes after an upgrade. */
async function setUp({ host = '127.0.0.1', certificate = FOR_ADDRESS, cluster, variables }: Target) {
  const { key, cert, authority } = certificate;
  const server = createHttpsServer({ key, cert }, ({ url }, response) =>
    url === '/watch' ? response.write('first') : response.end('ok'),
  ).on('upgrade', (_, socket) => {
    socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n');
    socket.on('error', () => socket.destroy()).pipe(socket);
  });
  const environment = { KUBECONFIG: path.join(temporaryFolder(), 'config'), ...variables };
  const address = { server: `https://${host}:${await listen(server)}`, 'certificate-authority-data': btoa(authority) };
  writeKubeconfig(environment.KUBECONFIG, { ...address, ...cluster }, { token: 'a' });
  const connection = new ContextConnection(only(readKubeconfig(environment), 'work'));
  onTestFinished(() => connection.dispose());
  return { connection, askKubectl: () => kubectl(environment, 'get', '--raw', GET.path) };
}

async function expectBothToConnect(target: Target): Promise<void> {
  const { connection, askKubectl } = await setUp(target);
  expect(await text(await connection.open(GET))).toBe('ok');
  expect(await askKubectl()).toEqual({ isOk: true, output: 'ok' });
}

it('reaches a server by its IP address through SOCKS, as kubectl does', async () => {
  const { port, asked } = await serveSocks();
  await expectBothToConnect({ cluster: { 'proxy-url': `socks5://127.0.0.1:${port}` } });
  expect(asked).toEqual(['127.0.0.1', '127.0.0.1']);
});

it.runIf(hasIpv6)('reaches a SOCKS proxy by its IPv6 address, as kubectl does', async () => {
  const { port } = await serveSocks({}, '::1');
  await expectBothToConnect({ cluster: { 'proxy-url': `socks5://[::1]:${port}` } });
});

it.each(['127.0.0.1', '[::1]'])('asks an HTTP proxy for %s, as kubectl does', async (host) => {
  const { port, asked } = await serveHttpProxy();
  const cluster = { 'proxy-url': `http://127.0.0.1:${port}`, 'tls-server-name': 'kubernetes' };
  await expectBothToConnect({ host, certificate: FOR_NAMES, cluster });
  expect(asked).toEqual([host, host]);
});

it.runIf(hasIpv6)('reaches an HTTP proxy by its IPv6 address, as kubectl does', async () => {
  const { port } = await serveHttpProxy('::1');
  await expectBothToConnect({ cluster: { 'proxy-url': `http://[::1]:${port}` } });
});

it('checks the certificate against an IPv6 address behind an HTTP proxy, without its brackets', async () => {
  const cluster = { 'proxy-url': `http://127.0.0.1:${(await serveHttpProxy()).port}` };
  const { connection } = await setUp({ host: '[::1]', certificate: FOR_NAMES, cluster });
  await expect(connection.open(GET)).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID', host: '::1' });
});

it.each(['proxy-url', 'HTTPS_PROXY'])(
  'signs in to the SOCKS proxy in %s, and lets it resolve the name',
  async (key) => {
    const { port, asked } = await serveSocks({ login: 'me:p@ss' });
    const setting = { [key]: `socks5://me:p%40ss@127.0.0.1:${port}` };
    await expectBothToConnect({
      host: 'cluster.invalid',
      certificate: FOR_NAMES,
      cluster: { 'tls-server-name': 'kubernetes', ...(key === 'proxy-url' && setting) },
      variables: key === 'proxy-url' ? {} : setting,
    });
    expect(asked).toEqual(['cluster.invalid', 'cluster.invalid']);
  },
);

it.each(['127.0.0.2', 'cluster.invalid'])('refuses a certificate that is not for %s, as kubectl does', async (host) => {
  const cluster = { 'proxy-url': `socks5://127.0.0.1:${(await serveSocks()).port}` };
  const { connection, askKubectl } = await setUp({ host, certificate: FOR_NAMES, cluster });
  await expect(connection.open(GET)).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  expect((await askKubectl()).output).toContain(`not ${host}`);
});

it('keeps a watch and an upgraded connection open through SOCKS', async () => {
  const { connection } = await setUp({ cluster: { 'proxy-url': `socks5://127.0.0.1:${(await serveSocks()).port}` } });
  const watch = await connection.open({ method: 'GET', path: '/watch' });
  expect(String(await once(watch, 'data'))).toBe('first');
  const { socket } = await connection.open({ ...GET, headers: { connection: 'Upgrade', upgrade: 'echo' } });
  socket.write('hello');
  expect(String(await once(socket, 'data'))).toBe('hello');
  expect(watch.destroyed).toBe(false);
  watch.destroy();
  socket.destroy();
});

const socksWith = (socks: Socks) => async (): Promise<number> => (await serveSocks(socks)).port;
const httpWith = (status: string) => (): Promise<number> =>
  listen(createHttpServer().on('connect', (_, socket) => socket.end(`HTTP/1.1 ${status}\r\n\r\n`)));

async function closedPort(): Promise<number> {
  const server = createServer();
  const port = await listen(server);
  await once(server.close(), 'close');
  return port;
}

it.each([
  ['socks5', 'does not answer', closedPort],
  ['socks5', 'wants a valid user name and password', socksWith({ login: 'me:other' })],
  ['socks5', 'did not connect to it (HostUnreachable)', socksWith({ reply: 4 })],
  ['http', 'does not answer', closedPort],
  ['http', 'wants a valid user name and password', httpWith('407 Proxy Authentication Required')],
  ['http', 'did not connect to it (403)', httpWith('403 Forbidden')],
])('says that the %s proxy %s, without its password', async (scheme, reason, start) => {
  const address = `127.0.0.1:${await start()}`;
  const { connection, askKubectl } = await setUp({ cluster: { 'proxy-url': `${scheme}://me:secret@${address}` } });
  await expect(connection.open(GET)).rejects.toThrow(`cannot be reached: the proxy ${scheme}://${address} ${reason}.`);
  expect((await askKubectl()).isOk).toBe(false);
});

it.each(['socks5', 'http'])('can give up on a silent %s proxy', async (scheme) => {
  const abort = new AbortController();
  const port = await listen(createServer(() => abort.abort()));
  const { connection } = await setUp({ cluster: { 'proxy-url': `${scheme}://127.0.0.1:${port}` } });
  await expect(connection.open({ ...GET, signal: abort.signal })).rejects.toMatchObject({ name: 'AbortError' });
});

it.each(['127.0.0.1:1080', 'ftp://127.0.0.1', 'socks5://127.0.0.1:port'])(
  'does not offer a context behind %s',
  (url) => {
    const KUBECONFIG = path.join(temporaryFolder(), 'config');
    writeKubeconfig(KUBECONFIG, { server: 'https://127.0.0.1:1', 'proxy-url': url }, { token: 'a' });
    expect(listContexts(readKubeconfig({ KUBECONFIG }))[0]?.problem).toContain('is not an http, https or socks5 URL');
  },
);
