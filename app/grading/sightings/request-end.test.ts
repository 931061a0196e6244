import { expect, test } from 'vitest';
import type { CheckContext } from '../checks/check.ts';
import { requestEnd } from './request-end.ts';

const pod = (namespace: string, name: string): object => ({ metadata: { namespace, name }, status: { podIP: name } });
const PODS = [pod('orrery-gateway', 'proxy'), pod('default', 'web'), pod('default', 'db')];
const client = {
  resolveKind: (_version: unknown, kind: string) => ({ kind }),
  list: ({ kind }: { kind: string }) => ({ items: kind === 'Pod' ? PODS : [] }),
};

/** @param hops addresses in the order of the connections. `!` marks one that refuses. */
async function toldOf(hops: string, errorStatus: number | undefined): Promise<string | undefined> {
  const connections = hops.split(' ').map((hop) => {
    const address = hop.replace('!', '');
    return { dialled: address, address, port: 80, outcome: hop === address ? 'connected' : 'refused' } as const;
  });
  const context = { cluster: { client, capability: () => undefined } } as unknown as CheckContext;
  return (await requestEnd({ connections }, undefined, errorStatus, context))?.sentence;
}

const FROM_PROXY = 'That response came from the proxy, and the request reached no app.';

test.each([
  ['web', 503, 'That response came from the app, Pod `web`.'],
  [
    'web db!',
    503,
    'That response came from the app, Pod `web`. Nothing accepted the connection at TCP port 80 of Pod `db`.',
  ],
  ['balancer proxy', 404, FROM_PROXY],
  ['proxy web!', 502, `${FROM_PROXY} Nothing accepted the connection at TCP port 80 of Pod \`web\`.`],
  ['balancer proxy web db', 404, 'That response came from the app, Pod `web`, and not from the proxy.'],
  ['proxy web', 504, 'The proxy passed the request on to Pod `web`.'],
  ['proxy elsewhere', 500, undefined],
  ['elsewhere', 500, undefined],
  ['proxy web', undefined, undefined],
])('the way %s with the error status %s', async (hops, status, sentence) => {
  expect(await toldOf(hops, status)).toBe(sentence);
});
