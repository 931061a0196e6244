import type { IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { refusingWhile } from './stopped-api.ts';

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
