import path from 'node:path';
import { expect, it } from 'vitest';
import { needsBanner } from './announced-limits.ts';

const folder = path.resolve('labs/049-the-other-direction');
const OWN = 'openpolicyagent/opa:1.4.2';

it.each([
  ['the stand-in of a built-in chapter', { standIn: OWN }, false, false],
  ['the stand-in of a teacher’s chapter', { standIn: OWN }, true, true],
  ['a stand-in that the learner chose', { standIn: 'openpolicyagent/opa' }, false, true],
  ['an image that fails to pull', { unknownImage: 'ngnix' }, false, false],
  ['any other limit', {}, false, true],
])('decides on a banner for %s', (_, limit, isUntrusted, expected) => {
  expect(needsBanner({ kind: 'image', what: 'it', ...limit }, { folder, isUntrusted })).toBe(expected);
});
