import { expect, it } from 'vitest';
import { toErrorData } from './index.ts';

it.each([
  ['EROFS', '/data/log/lock', 'The disk is read-only at /data/log/lock.'],
  ['EACCES', '/data/log', 'Permission was denied at /data/log.'],
  ['EROFS', undefined, 'The disk is read-only.'],
  ['ENOSPC', '/data/log', 'The disk is full.'],
])('words %s at %s', (code, path, message) => {
  expect(toErrorData(Object.assign(new Error(code), { code, path })).message).toBe(message);
});
