import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { makeCertificates, type ClusterCertificates } from '../pki/pki.ts';
import { call } from '../../machinery/network/http-client.ts';
import { connectionPair } from '../../machinery/streams.ts';
import { acceptTls, startTls, verifyServer } from '../../network/tls.ts';
import { createTestApiServer, type TestApiServer } from '../testing.ts';
import { Entrance } from './entrance.ts';

let api: TestApiServer;
let certificates: Required<ClusterCertificates>;
let foreign: ClusterCertificates;
let port: number;
beforeAll(async () => {
  api = await createTestApiServer();
  [certificates, foreign] = await Promise.all([makeCertificates(api.clock.now()), makeCertificates(api.clock.now())]);
  const entrance = await Entrance.open('127.0.0.1', 0, certificates.server.certificate);
  ({ port } = entrance);
  await api.server.listen(entrance, certificates);
});
afterAll(() => api.dispose());

async function ask(
  method: string,
  path: string,
  options: RequestOptions = {},
  body?: object | string,
): Promise<number> {
  const sent = request({
    host: '127.0.0.1',
    port,
    method,
    path,
    agent: false,
    ca: certificates.authority.certificate,
    ...options,
    headers: { 'content-type': 'application/json', ...options.headers },
  });
  // Who is refused while he still sends may find the connection cut.
  sent.on('error', () => {});
  sent.end(typeof body === 'object' ? JSON.stringify(body) : body);
  const [answer] = (await once(sent, 'response')) as [IncomingMessage];
  answer.resume();
  return answer.statusCode!;
}

it('traces a request that authentication stops', async () => {
  const before = api.trace.last;
  await ask('GET', '/api/v1/pods', { headers: { authorization: 'Bearer x.y.z' } });
  expect([...api.trace.since(before + 1)]).toMatchObject([
    { kind: 'request', from: 'you', label: 'GET pods' },
    { kind: 'response', code: 401, detail: { stop: { gate: 'authentication', credential: 'token' } } },
  ]);
});

/** Who shows nothing is anonymous, and may nothing; who shows what is not of this cluster is told so. */
const STRANGERS: readonly [string, 401 | 403, () => RequestOptions][] = [
  ['nobody: no certificate at all', 403, () => ({})],
  ['an administrator of another cluster', 401, () => ({ cert: foreign.admin.certificate, key: foreign.admin.key })],
  ['an invented token', 401, () => ({ headers: { authorization: 'Bearer x.y.z' } })],
  ['a password', 401, () => ({ headers: { authorization: `Basic ${Buffer.from('admin:admin').toString('base64')}` } })],
  [
    'headers of a proxy',
    403,
    () => ({
      headers: {
        'x-remote-user': 'kubernetes-admin',
        'x-remote-group': 'system:masters',
        'x-forwarded-for': '127.0.0.1',
      },
    }),
  ],
  [
    'somebody who says whom he is',
    403,
    () => ({ headers: { 'impersonate-user': 'kubernetes-admin', 'impersonate-group': 'system:masters' } }),
  ],
];

it.each(STRANGERS)('%s gets nothing and changes nothing', async (_, code, options) => {
  const before = api.store.revision;
  const asked = [
    await ask('GET', '/api/v1/secrets', options()),
    await ask('GET', '/api/v1/namespaces?watch=true', options()),
    await ask('GET', '/apis', options()),
    await ask('GET', '/metrics', options()),
    await ask('POST', '/api/v1/namespaces', options(), { metadata: { name: 'theirs' } }),
    await ask('DELETE', '/api/v1/namespaces/default', options()),
    await ask('GET', '/api/v1/namespaces/default/pods/x/exec?command=sh&stdin=true', {
      ...options(),
      headers: {
        connection: 'upgrade',
        upgrade: 'websocket',
        'sec-websocket-key': 'AA==',
        'sec-websocket-version': '13',
        ...options().headers,
      },
    }),
  ];
  expect(asked).toEqual(asked.map(() => code));
  expect(api.store.revision).toBe(before);
});

it('answers its own administrator, and tells a stranger only that it is well', async () => {
  expect(
    await ask('GET', '/api/v1/secrets', {
      cert: certificates.superAdmin.certificate,
      key: certificates.superAdmin.key,
    }),
  ).toBe(200);
  expect(await ask('GET', '/readyz')).toBe(200);
});

it.each([
  ['/readyz', 200],
  ['/api/v1/secrets', 403],
])('tells how it sorted a request to %s', async (path, code) => {
  const sent = request({ host: '127.0.0.1', port, path, agent: false, ca: certificates.authority.certificate }).end();
  const [{ headers, statusCode }] = (await once(sent, 'response')) as [IncomingMessage];
  expect([statusCode, Object.keys(headers).filter((name) => name.startsWith('x-kubernetes-pf-'))]).toEqual([
    code,
    ['x-kubernetes-pf-flowschema-uid', 'x-kubernetes-pf-prioritylevel-uid'],
  ]);
  sent.destroy();
});

it.each([
  ['POST', '/api/v1/namespaces/default/configmaps'],
  ['PATCH', '/api/v1/namespaces/default'],
])('%s of more than 3 MiB is too large, and nothing changes', async (method, path) => {
  const before = api.store.revision;
  const { certificate: cert, key } = certificates.superAdmin;
  const body = JSON.stringify({ metadata: { name: 'big', annotations: { big: 'x'.repeat(3 * 1024 * 1024) } } });
  expect(
    await ask(
      method,
      path,
      {
        cert,
        key,
        headers: { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' },
      },
      body,
    ),
  ).toBe(413);
  expect(api.store.revision).toBe(before);
});

it('listens on this machine alone', () => expect(api.server.address).toBe(`127.0.0.1:${port}`));

it("answers who comes through the cluster's network, and shows a certificate that its authority has signed", async () => {
  const [identity, { client, server }] = [
    { certificate: certificates.server.certificate, protocol: 'h2' as const },
    connectionPair('10.244.1.2:40000', '172.18.0.2:6443'),
  ];
  void acceptTls(server, identity).then(() => api.server.accept(server));
  const shown = await startTls(client);
  expect(
    [certificates, foreign].map(({ authority }) =>
      verifyServer(shown, 'kubernetes.default.svc', authority.certificate, 0),
    ),
  ).toEqual(['trusted', 'unknown-issuer']);
  expect(verifyServer(shown, 'elsewhere', certificates.authority.certificate, 0)).toBe('other-name');
  const answer = await call(client, {
    method: 'GET',
    path: '/api/v1/pods',
    headers: [
      ['Host', 'kubernetes'],
      ['User-Agent', 'curl/7.88.1'],
    ],
  });
  expect([answer.status, Buffer.from(answer.body).toString().split('\n').slice(0, 2)]).toEqual([
    403,
    ['{', '  "kind": "Status",'],
  ]);
});
