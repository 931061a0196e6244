import { chmodSync, cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ProofCache } from './proof-cache.ts';

let folder: string;
const at = (name: string) => path.join(folder, name);
const proof = () => ({ title: 'dns: the solution passes', inputs: [at('dns')] });
const open = (seed = 0, program = 'first') =>
  ProofCache.from({ ORRERY_TEST_CACHE: at('cache'), ORRERY_PROOF_PROGRAM: program }, seed)!;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-proof-cache-'));
  mkdirSync(at('dns/files'), { recursive: true });
  writeFileSync(at('dns/files/pod.yaml'), 'a');
  const cache = open();
  cache.hasPassed(proof());
  cache.record(proof().title, true);
});
afterEach(() => rmSync(folder, { recursive: true }));

it('knows a proof that passed with the same inputs, and no other', () => {
  writeFileSync(at('another-chapter.md'), 'new');
  expect(open().hasPassed(proof())).toBe(true);
  expect(open(0, 'second').hasPassed(proof())).toBe(false);
  expect(open(1).hasPassed(proof())).toBe(false);
  expect(open().hasPassed({ ...proof(), title: 'dns: a slow reader passes' })).toBe(false);
  expect(open().hasPassed({ title: proof().title })).toBe(false);
});

it.each([
  ['an edited file', () => writeFileSync(at('dns/files/pod.yaml'), 'b')],
  ['a new file', () => writeFileSync(at('dns/empty'), '')],
  ['a renamed file', () => renameSync(at('dns/files/pod.yaml'), at('dns/files/web.yaml'))],
])('runs it again after %s', (_, change) => {
  change();
  expect(open().hasPassed(proof())).toBe(false);
});

it.each([
  ['failed', false, () => {}],
  ['was edited while it ran', true, () => writeFileSync(at('dns/files/pod.yaml'), 'b')],
])('does not remember a proof that %s', (_, isPassed, meanwhile) => {
  const cache = open();
  cache.hasPassed(proof());
  meanwhile();
  cache.record(proof().title, isPassed);
  expect(open().hasPassed(proof())).toBe(false);
});

it('knows the proof in another checkout, whatever its umask', () => {
  cpSync(at('dns'), at('clone/dns'), { recursive: true });
  chmodSync(at('clone/dns/files/pod.yaml'), 0o664);
  expect(open().hasPassed({ ...proof(), inputs: [at('clone/dns')] })).toBe(true);
});

it('does not credit the old text with a pass of the edited one', () => {
  const cache = open(1);
  cache.hasPassed(proof());
  writeFileSync(at('dns/files/pod.yaml'), 'b');
  cache.record(proof().title, true);
  writeFileSync(at('dns/files/pod.yaml'), 'a');
  expect(open(1).hasPassed(proof())).toBe(false);
});
