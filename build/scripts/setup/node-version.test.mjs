import satisfies from 'semver/functions/satisfies.js';
import { expect, it } from 'vitest';
import { manifest } from '../manifest.mjs';
import { nodeProblem } from './node-version.cjs';

it('accepts exactly the versions that package.json names', () => {
  for (let major = 12; major < 30; major++) {
    for (let minor = 0; minor < 25; minor++) {
      const version = `${major}.${minor}.0`;
      expect(!nodeProblem(version, 'linux', []), version).toBe(satisfies(version, manifest.engines.node));
    }
  }
  expect(nodeProblem('18.19.1', 'linux', [])).toContain('needs Node.js 20.19+, 22.13+ or 24+, and this is 18.19.1');
});

it('refuses an early Node.js 24 only on Windows paths beyond ASCII', () => {
  const folders = ['C:\\orrery', 'D:\\Übungen\\Temp'];
  expect(nodeProblem('24.13.0', 'win32', folders)).toContain('D:\\Übungen\\Temp');
  expect(nodeProblem('24.13.1', 'win32', folders)).toBeUndefined();
  expect(nodeProblem('24.13.0', 'win32', ['C:\\orrery'])).toBeUndefined();
  expect(nodeProblem('24.13.0', 'linux', folders)).toBeUndefined();
});
