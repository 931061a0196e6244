import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { committedRecordings } from '../paths.mjs';
import { factsOnly } from './facts-only.mjs';

it('removes prose and tokens, and refuses a key', () => {
  const line = '{"description":"Prose.","properties":{"description":{}},"token":"eyJa.eyJb.c"}\n';
  expect(factsOnly('a.jsonl', line)).toBe('{"properties":{"description":{}},"token":"<token>"}\n');
  expect(() => factsOnly('a.json', `"${btoa('-----BEGIN EC PRIVATE KEY-----')}"`)).toThrow('private key');
});

it('finds nothing to remove in the committed recordings', () => {
  const folder = path.join(committedRecordings, 'kubernetes');
  const names = readdirSync(folder, { recursive: true }).filter((name) => /\.jsonl?$/.test(name));
  const unclean = names.filter((name) => {
    const text = readFileSync(path.join(folder, name), 'utf8');
    return factsOnly(name.replaceAll(path.sep, '/'), text) !== text;
  });
  expect(names).toContain('tables.json');
  expect(unclean).toEqual([]);
});
