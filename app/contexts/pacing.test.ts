import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { nextTurn, VirtualClock, type Clock } from '../base/clock/index.ts';
import type { Exchange } from '../cluster/kube-client/connection.ts';
import { HttpsKubeClient } from '../cluster/kube-client/kube-client.ts';
import { POLL_MS } from '../cluster/polling.ts';
import { PollingClient, withPacedRetries } from './pacing.ts';

const LIST = { method: 'GET', path: '/api/v1/pods?includeObject=Object' };

const TABLE = JSON.stringify({ kind: 'Table', metadata: { resourceVersion: '1' }, rows: [] });

const answer = (statusCode: number, body = '') =>
  Promise.resolve(Object.assign(Readable.from([Buffer.from(body)]), { statusCode, headers: {} }) as IncomingMessage);

function serverWith(statusCode: number) {
  const time = { now: 0 };
  const channel = { open: vi.fn(() => answer(statusCode)), dispose: vi.fn() };
  return { time, channel, clock: { now: () => time.now } as Clock };
}

it('sends a read that is repeated every second only every ten', async () => {
  const { time, channel, clock } = serverWith(200);
  const client = new PollingClient(channel, clock);
  for (; time.now <= POLL_MS; time.now += 1_000) await client.raw('GET', '/api/v1/namespaces/default/pods/web/log');
  expect(channel.open).toHaveBeenCalledTimes(2);
});

it('retries a kind that the server fails to list only every ten seconds', async () => {
  const { time, channel, clock } = serverWith(503);
  const paced = withPacedRetries(channel, clock, () => undefined);
  for (; time.now <= POLL_MS; time.now += 1_000) await paced.open(LIST).catch(String);
  expect(channel.open).toHaveBeenCalledTimes(2);
});

it.each<[string, () => Promise<IncomingMessage>]>([
  ['is forbidden', () => answer(403)],
  ['is not found', () => answer(404)],
  ['ends at once', () => answer(200)],
  ['ends with an error', () => answer(200, '{"type":"ERROR"}\n')],
  ['loses its connection', () => Promise.reject(new Error('read ECONNRESET'))],
])('waits ten seconds before it repeats a watch that %s', async (_, watch) => {
  const clock = new VirtualClock({ start: 0, paused: true });
  const sentAt: number[] = [];
  const open = async ({ path }: Exchange) => {
    await nextTurn();
    if (!path.includes('watch=true')) return answer(200, TABLE);
    sentAt.push(clock.now());
    return watch();
  };
  const paced = withPacedRetries({ open, dispose: vi.fn() }, clock, () => undefined);
  const client = new HttpsKubeClient(paced, clock, undefined, { fallbackNamespace: 'default' });
  client.watchRows({ group: '', version: 'v1', resource: 'pods' }, vi.fn());
  while (clock.now() < 2 * POLL_MS) await clock.advance(100).then(nextTurn);
  client.dispose();
  clock.dispose();
  expect(sentAt).toHaveLength(2);
  expect(sentAt[1]! - sentAt[0]!).toBeGreaterThanOrEqual(POLL_MS);
});

it('sends no retry during an outage', async () => {
  const { channel, clock } = serverWith(401);
  await expect(withPacedRetries(channel, clock, () => 'Sign in again.').open(LIST)).rejects.toThrow('Sign in again.');
  expect(channel.open).not.toHaveBeenCalled();
});
