import satisfies from 'semver/functions/satisfies.js';
import { expect, it } from 'vitest';
import { manifest } from '../manifest.mjs';
import { nodeProblem } from './node-version.cjs';

it('accepts exactly the versions that package.json names', () => {
  for (let major = 12; major < 30; major++) {
    for (let minor = 0; minor < 25; minor++) {
      const version = `${major}.${minor}.0`;
      expect(!nodeProblem(version), version).toBe(satisfies(version, manifest.engines.node));
    }
  }
  expect(nodeProblem('24.13.1')).toContain('needs Node.js 26 or later, and this is 24.13.1');
});
