import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { download } from './download.mjs';

it('goes through the proxy of the environment, unless no_proxy names the host', async () => {
  const targets = [];
  const server = createServer((request, response) => {
    targets.push(request.url);
    response.end('kubectl');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
  });
  const host = `127.0.0.1:${server.address().port}`;
  vi.stubEnv('http_proxy', `http://${host}`);
  for (const excluded of ['', '127.0.0.1']) {
    vi.stubEnv('no_proxy', excluded);
    expect(String(await download(`http://${host}/file`, 'file'))).toBe('kubectl');
  }
  // Only a proxy is asked for a whole URL.
  expect(targets).toEqual([`http://${host}/file`, '/file']);
});
