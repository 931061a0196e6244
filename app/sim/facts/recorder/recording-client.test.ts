import { afterEach, expect, it, vi } from 'vitest';
import { RawClient } from '../client.ts';
import { RecordingClient } from './recording-client.ts';

afterEach(() => vi.restoreAllMocks());

it('after an interruption, only deletes what it created, including an object that was under way', async () => {
  const credentials = { authority: { certificate: '' }, admin: { certificate: '', key: '' } };
  const client = new RecordingClient('https://new.invalid', credentials, () => Promise.resolve());
  const codes: Record<string, number> = { POST: 201, DELETE: 200, GET: 404 };
  const sent: string[] = [];
  vi.spyOn(RawClient.prototype, 'send').mockImplementation(({ method, path }) => {
    sent.push(`${method} ${path.split('?')[0]}`);
    return Promise.resolve({
      code: codes[method]!,
      headers: {},
      text: '',
      json: { metadata: { name: 'a', uid: '1' } },
    });
  });

  const underWay = client.post('/api/v1/namespaces', {});
  client.interrupt();
  await underWay;
  await expect(client.post('/api/v1/nodes', {})).rejects.toThrow('Interrupted');
  await client.removeAll();
  await expect(client.post('/api/v1/nodes', {})).rejects.toThrow('Interrupted');

  expect(sent).toEqual(['POST /api/v1/namespaces', 'DELETE /api/v1/namespaces/a', 'GET /api/v1/namespaces/a']);
});
