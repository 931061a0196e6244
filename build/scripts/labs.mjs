#!/usr/bin/env node
// `npm run labs -- check|new|try`: the author's tools; chapters are proved with a real shell, real kubectl and the simulator.
import { spawn } from 'node:child_process';
import path from 'node:path';
import { bootstrap, ensureProcesses } from './bootstrap.mjs';
import { testNode } from './setup/test-node.mjs';
import { root } from './paths.mjs';
import { proofCacheSettings } from './suites/proof-program.mjs';

await bootstrap({ withTools: true });
await ensureProcesses();
// Proofs keep every core busy, so the collector's helper threads only add work; a larger young generation needs fewer runs.
const GC_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'];
// Code that runs once for each cluster would be discarded and compiled again.
const V8_FLAGS = [...GC_FLAGS, '--no-flush-bytecode'];
const args = process.argv.slice(2);
const isSimulated =
  ['check', 'record', 'grade', 'mutate'].includes(args[0]) && !args.some((arg) => arg.startsWith('--kind'));
const cacheSettings = args[0] === 'check' && isSimulated ? await proofCacheSettings() : {};
const child = spawn(testNode, [...V8_FLAGS, path.join(root, 'out/hosts/labs-tool.mjs'), ...args], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, ...cacheSettings, ORRERY_ROOT: root },
});
child.on('exit', (code) => process.exit(code ?? 1));
