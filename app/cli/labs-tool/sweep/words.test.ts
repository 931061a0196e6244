import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { SINGLE_FAULTS } from './alone.ts';
import { changedWords, wordsOf } from './words.ts';

const WORDS = path.join(import.meta.dirname, 'words');

const waiting = (name: string, cause: string) => ({
  object: { kind: 'Pod', name },
  diagnosis: {
    healthy: false,
    headline: '',
    notes: [],
    verdict: 'waiting',
    summary: '',
    causes: [{ summary: `Pod ${name} is not ready.` }, { summary: cause }],
    commands: [],
  } as const,
});

test('every fault has its words, and no other file is there', () => {
  expect(readdirSync(WORDS).toSorted()).toEqual(SINGLE_FAULTS.map(({ id }) => `${id}.txt`).toSorted());
});

test('the words depend on no generated name, address, countdown or order', () => {
  const one = waiting('shop-6d4b75cb6d-x7k2p', 'It missed 10.244.1.7, and tries again in 1 min 20 s.');
  const other = waiting('shop-5f9c8d7b4-bq2zm', 'It missed 10.244.2.3, and tries again in 8 s.');
  const client = waiting('client', 'It is starting.');
  expect(wordsOf([one, other, client])).toBe(wordsOf([client, other]));
  expect(wordsOf([one])).toBe(
    'waiting: Pod shop-* is not ready.\n  ← It missed ADDRESS, and tries again in N s.\nhealthy: none\n',
  );
});

test('another reason shows as a difference', () => {
  const file = path.join(WORDS, 'full-quota.txt');
  const stored = readFileSync(file, 'utf8').replaceAll('\r', '');
  expect(changedWords(file, stored)).toBe('');
  expect(changedWords(file, stored.replace('would be exceeded', 'is old'))).toMatch(/^- .*exceeded.*\n\+ .*is old/);
});
