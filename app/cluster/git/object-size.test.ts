import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blobSize } from './object-size.ts';

const hasGit = spawnSync('git', ['--version']).status === 0;
const lines = (count: number) => Array.from({ length: count }, (_, line) => `line ${line}\n`).join('');
const FILES = { empty: '', small: lines(3), base: lines(9_000), delta: lines(8_000), huge: 'x'.repeat(9_000_001) };

test.skipIf(!hasGit).each([
  ['loose', undefined],
  ['packed, with deltas by offset', '-c repack.useDeltaBaseOffset=true repack -adq'],
  ['packed, with deltas by id', '-c repack.useDeltaBaseOffset=false repack -adq'],
])('tells the sizes of files that are %s', (_, repack) => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'orrery-sizes-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const env = { PATH: process.env['PATH'], HOME: cwd };
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' }).trim();
  for (const [name, text] of Object.entries(FILES)) writeFileSync(path.join(cwd, name), text);
  git('init -q');
  git('add .');
  if (repack) {
    git(repack);
    expect(git('cat-file --batch-all-objects --batch-check=%(deltabase)')).toContain(git('rev-parse :base'));
  }
  const gitdir = path.join(cwd, '.git');
  for (const [name, text] of Object.entries(FILES))
    expect(blobSize(gitdir, git(`rev-parse :${name}`)), name).toBe(text.length);
  expect(blobSize(gitdir, 'f'.repeat(40))).toBe(0);
});
