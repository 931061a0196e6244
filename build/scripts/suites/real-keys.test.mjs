// The cache's keys, on a copy of this very checkout and with the imports that the build found.
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { ensureProcesses } from '../bootstrap.mjs';
import { root } from '../paths.mjs';
import { PROOF_SOURCES, proofProgramDigest } from './proof-program.mjs';
import { inputsReader, isCode } from './test-inputs.mjs';
import { transcriptTest } from './transcripts.mjs';
import { specTest } from './window.mjs';

const copy = mkdtempSync(path.join(tmpdir(), 'orrery-real-keys-'));
let readInputs;
let keys;

function readKeys() {
  const inputs = readInputs();
  const inputNames = Object.keys(inputs);
  const keyOf = (names) => {
    expect(inputNames).toEqual(expect.arrayContaining(names));
    return names.map((name) => inputs[name]).join();
  };
  return {
    proofs: proofProgramDigest(copy),
    transcripts: keyOf(transcriptTest('api/leases.console').inputs),
    window: keyOf(specTest('why.spec.ts', { inputNames }).inputs),
    lint: keyOf(inputNames.filter(isCode)),
  };
}

beforeAll(async () => {
  vi.stubEnv('ORRERY_KIND_CLUSTER', '');
  if (!existsSync(path.join(root, PROOF_SOURCES))) await ensureProcesses();
  const parts = ['app', 'build', 'docs', 'e2e', 'labs', 'renderer', 'package.json', '.gitignore', PROOF_SOURCES];
  for (const part of parts) cpSync(path.join(root, part), path.join(copy, part), { recursive: true });
  execFileSync('git', ['init', '--quiet'], { cwd: copy });
  readInputs = await inputsReader(copy, { system: 'linux', electron: '45' });
  keys = readKeys();
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(copy, { recursive: true, force: true });
});

it.each([
  ['docs/pictures/new.png', []],
  ['build/bench/api.bench.ts', ['lint']],
  ['app/explain/errors/rules/helm.ts', ['window', 'lint']],
  ['renderer/env.d.ts', ['window', 'lint']],
  ['app/cli/labs-tool/bench.ts', ['proofs', 'lint']],
  ['app/cli/lab/join-shell.ts', ['proofs', 'transcripts', 'window', 'lint']],
  ['app/sim/resources/columns.json', ['proofs', 'transcripts', 'window', 'lint']],
  ['app/sim/scheduler/plugins/node-name.ts', ['proofs', 'transcripts', 'window', 'lint']],
])('a change to %s replays %j', (file, replayed) => {
  expect(existsSync(path.join(copy, file))).toBe(!file.endsWith('new.png'));
  const before = keys;
  appendFileSync(path.join(copy, file), '\n');
  keys = readKeys();
  expect(Object.keys(keys).filter((name) => keys[name] !== before[name])).toEqual(replayed);
});

it('keeps all rules of advice out of the proofs', () => {
  const sources = JSON.parse(readFileSync(path.join(copy, PROOF_SOURCES), 'utf8'));
  expect(sources.filter((file) => file.startsWith('app/explain/errors/rules/'))).toEqual([]);
});
