import { expect, test } from 'vitest';
import { plainly } from './reasons.ts';

test.each([
  ['darwin', 'EHOSTUNREACH', true],
  ['darwin', 'ECONNREFUSED', false],
  ['linux', 'EHOSTUNREACH', false],
])('on %s, the remedy for %s names the permission for the local network: %s', (platform, code, isNamed) => {
  const { remedy } = plainly(Object.assign(new Error('failed'), { code }), 'home', 'https://server', platform);
  expect(remedy?.includes('Local Network')).toBe(isNamed);
});
