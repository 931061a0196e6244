import { expect, it } from 'vitest';
import { routeTo } from './server.ts';

it('gives kubectl on a cut-off node no address, and reports a timeout', () => {
  const route = routeTo('https://172.18.0.2:6443', ['172.18.0.2:6443'], () => undefined);
  expect(route.url).toBe('unreachable://server');
  expect(route.reword('Unable to connect to the server: unsupported protocol scheme "unreachable"')).toBe(
    'Unable to connect to the server: dial tcp 172.18.0.2:6443: i/o timeout',
  );
});
