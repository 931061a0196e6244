import { once } from 'node:events';
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { createServer, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { Connection, MAX_HEADER_BYTES } from '../kube-client/connection.ts';
import { askingForText } from './answer-formats.ts';
import { loopbackCertificate } from './loopback-certificate.ts';
import { Relay } from './relay.ts';

interface Call {
  readonly method?: string;
  readonly path?: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
}

/** Without what belongs to one connection. */
const endToEnd = ({ headersDistinct }: IncomingMessage): object =>
  Object.entries(headersDistinct)
    .filter(([name]) => !['host', 'date', 'connection', 'keep-alive'].includes(name))
    .sort();

async function send(server: string, ca: string, { body, ...call }: Call): Promise<object> {
  const sent = request(server, { ...call, ca, agent: false, maxHeaderSize: MAX_HEADER_BYTES }).end(body);
  const [answer] = (await once(sent, 'response')) as [IncomingMessage];
  return { code: answer.statusCode, headers: endToEnd(answer), body: await text(answer) };
}

it.each<[string, Call]>([
  ['a request without headers', {}],
  ['a body without a type', { method: 'POST', body: 'a=b' }],
  ['a HEAD request', { method: 'HEAD' }],
  ['a long command', { path: `/exec?command=${'x'.repeat(40_000)}` }],
  ['an upgrade that is refused', { headers: { connection: 'Upgrade', upgrade: 'SPDY/3.1' } }],
])('passes %s on unchanged, and its answer', async (_, call) => {
  const now = new RealClock().now();
  const { key, cert } = await loopbackCertificate(now);
  const echo = createServer({ key, cert, maxHeaderSize: MAX_HEADER_BYTES }, (seen, response) => {
    void text(seen).then((body) => {
      const report = JSON.stringify([seen.method, seen.url, endToEnd(seen), body]);
      response.setHeader('warning', [Buffer.from('größer').toString('latin1'), 'two'.repeat(10_000)]);
      response.writeHead(400, { 'content-type': 'text/plain', 'content-length': report.length }).end(report);
    });
  });
  await once(echo.listen(0, '127.0.0.1'), 'listening');
  const server = `https://127.0.0.1:${(echo.address() as AddressInfo).port}`;
  const channel = new Connection({ server, authority: cert }, 'orrery/0.1');
  const relay = new Relay({ asUser: channel, anonymous: channel, write: (to, exchange) => to.open(exchange) });
  onTestFinished(() => {
    for (const one of [relay, channel]) one.dispose();
    echo.close();
  });
  const address = await relay.start(now);
  expect(await send(address.server, address.authority, call)).toEqual(await send(server, cert, call));
});

it.each([
  [undefined, undefined],
  ['application/yaml', 'application/yaml'],
  ['application/vnd.kubernetes.protobuf, application/json', 'application/json'],
  ['application/vnd.kubernetes.protobuf', 'application/json'],
])('a recorded write that accepts %s asks for %s', (accept, asked) => {
  expect(askingForText(accept ? { accept } : {})['accept']).toBe(asked);
});
