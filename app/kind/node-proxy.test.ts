import { expect, test } from 'vitest';
import { proxiesForNodes } from './node-proxy.ts';

const DESKTOP = { platform: 'darwin', socketPath: '/var/run/docker.sock' };
const NATIVE = { platform: 'linux', socketPath: '/var/run/docker.sock' };
const LINUX_DESKTOP = { platform: 'linux', socketPath: '/home/you/.docker/desktop/docker.sock' };

test.each([
  ['http://127.0.0.1:7890', 'http://host.docker.internal:7890'],
  ['localhost:3128', 'host.docker.internal:3128'],
  ['http://me:secret@LOCALHOST:3128/', 'http://me:secret@host.docker.internal:3128/'],
  ['socks5://[::1]:1080', 'socks5://host.docker.internal:1080'],
])('nodes in a virtual machine reach %s at %s, and other nodes get no proxy', (url, reached) => {
  const environment = { https_proxy: url, NO_PROXY: 'localhost' };
  expect(proxiesForNodes(environment, DESKTOP)).toStrictEqual({ https_proxy: reached });
  expect(proxiesForNodes(environment, LINUX_DESKTOP)).toStrictEqual({ https_proxy: reached });
  expect(proxiesForNodes(environment, NATIVE)).toStrictEqual({ https_proxy: undefined });
});

test.each(['http://proxy.example:3128', 'http://localhost.example:3128', 'http://localhost:pw@proxy.example', ''])(
  'the proxy "%s" stays',
  (url) => expect(proxiesForNodes({ HTTP_PROXY: url }, NATIVE)).toStrictEqual({}),
);
