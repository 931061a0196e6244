import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../paths.mjs';
import { FULL_PASS, SHORT_PASS } from './kind.mjs';

const TEST_FILE = /\.(test|spec)\.ts$/;

/** These skip themselves in every other suite. */
const NEED_KIND = ['app', 'renderer', 'e2e']
  .flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
  )
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => TEST_FILE.test(file))
  .filter(
    (file) =>
      file.endsWith('.cluster.test.ts') || readFileSync(path.join(root, file), 'utf8').includes('ORRERY_KIND_CLUSTER'),
  );

/** The files that a pass runs without a filter on their tests' names. @param {Record<string, string[]>} pass */
const wholeFilesOf = (pass) =>
  Object.values(pass)
    .filter((args) => !args.includes('-t') && !args.includes('-g'))
    .flatMap((args) => args.filter((arg) => !arg.startsWith('-') && TEST_FILE.test(arg)))
    .map((file) => (file.endsWith('.spec.ts') ? `e2e/specs/${file}` : file))
    .sort();

test('the kind suite runs every test that needs kind', () => {
  expect(wholeFilesOf(FULL_PASS)).toEqual(NEED_KIND.toSorted());
});

test('its short pass, which the full run uses, runs every such window test', () => {
  const specs = NEED_KIND.filter((file) => file.endsWith('.spec.ts'));
  expect(wholeFilesOf(SHORT_PASS)).toEqual(expect.arrayContaining(specs));
});
