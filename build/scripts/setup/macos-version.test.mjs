import { expect, it } from 'vitest';
import { macosProblem } from './macos-version.mjs';

it('refuses macOS 12, and no other system', () => {
  expect(macosProblem('darwin', '21.6.0')).toContain('needs macOS 13');
  expect(macosProblem('darwin', '22.1.0')).toBeUndefined();
  expect(macosProblem('linux', '6.1.0')).toBeUndefined();
});
