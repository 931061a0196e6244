import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { expect, it } from 'vitest';
import { isSilent, refusingWhile } from './stopped-api.ts';

it('sends only watches to an API server that is known to be stopped', async () => {
  const sent: string[] = [];
  let isStopped = true;
  const channel = refusingWhile(() => isStopped, {
    open: ({ path }) => (sent.push(path), Promise.resolve({} as IncomingMessage)),
    dispose() {},
  });
  await expect(channel.open({ method: 'GET', path: '/api/v1/pods' })).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  await channel.open({ method: 'GET', path: '/api/v1/pods?watch=true' });
  isStopped = false;
  await channel.open({ method: 'GET', path: '/api/v1/nodes' });
  expect(sent).toEqual(['/api/v1/pods?watch=true', '/api/v1/nodes']);
});

it('tells a server that never replies from one that refuses', async () => {
  const frozen = createServer((socket) => socket.resume().on('error', () => {})).listen(0, '127.0.0.1');
  await once(frozen, 'listening');
  const server = `https://127.0.0.1:${(frozen.address() as AddressInfo).port}`;
  expect(await isSilent({ server }, 50)).toBe(true);
  await once(frozen.close(), 'close');
  expect(await isSilent({ server })).toBe(false);
});
