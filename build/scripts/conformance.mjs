#!/usr/bin/env node
// npm run conformance [-- PATTERN] [--accept]
//
// Replays console transcripts of a real cluster against the simulator, prints the share that is equal and lists what is not.
// Fails when a command that e2e/conformance/equal.txt lists is no longer equal.
//
//   PATTERN    only those whose name contains it: api/, rbac-can-i
//   --accept   add to that list what is equal now
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { readArguments } from './arguments.mjs';
import { bootstrap, ensureHeadlessBundle } from './bootstrap.mjs';
import { ensureProgram } from './setup/programs.mjs';
import { root, tools } from './paths.mjs';
import { capture } from './run.mjs';
import { withCluster } from './with-cluster.mjs';

export const GROUPS = { api: ['--addons', 'none'], workloads: ['--addons', 'none'], runtime: ['--addons', 'dns'] };
const MAX_LANES = 6;
export const runner = path.join(root, 'e2e/conformance/transcripts.mjs');
const recordings = process.env['ORRERY_RECORDINGS'];
const SOURCES = [path.join(root, 'e2e'), ...(recordings ? [recordings] : [])];
const equalFile = path.join(root, 'e2e/conformance/equal.txt');

const isAlone = (file) => /^#: alone$/m.test(readFileSync(file, 'utf8'));

let loading;
/** A fresh clone has no packages yet when this module is loaded. */
const labServer = () =>
  (loading ??= import('tsx/esm/api').then(({ tsImport }) =>
    tsImport('../../app/lab-server/find-cluster.ts', import.meta.url),
  ));

/** The transcripts of a group: the repository's, and those in ORRERY_RECORDINGS that the repository does not have. */
export function transcriptsOf(group, pattern, sources = SOURCES) {
  const folders = sources.map((source) => path.join(source, 'conformance/transcripts', group));
  const found = new Map();
  for (const folder of folders) {
    if (!existsSync(folder)) continue;
    for (const name of readdirSync(folder))
      if (name.endsWith('.console') && !found.has(name) && `${group}/${name}`.includes(pattern))
        found.set(name, path.join(folder, name));
  }
  return [...found.values()].sort();
}

/** Returns one result a command, with an id that stays the same. */
async function replayFile(group, file, { kubeconfig, pid }, kubectl) {
  const { headlessSocket } = await labServer();
  const report = path.join(path.dirname(kubeconfig), 'report.json');
  // A clock that has skipped shifts the times that kubectl reads, and the API's transcripts read back times that they wrote.
  const skipping = group === 'api' ? {} : { 'lab-socket': headlessSocket(kubeconfig), 'cluster-pid': String(pid) };
  const flags = { kubeconfig, kubectl, report, ...skipping };
  const args = Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]);
  const { code, output } = await capture(process.execPath, [runner, 'replay', ...args, file], {
    // kubectl lives for a moment: collecting its garbage is a fifth of its work.
    env: { ...process.env, GOGC: '800', PATH: `${tools}${path.delimiter}${process.env.PATH}` },
  });
  if (code !== 0) throw new Error(`${file} could not be replayed:\n${output}`);
  const results = JSON.parse(readFileSync(report, 'utf8'));
  return results.map((result, index) => ({ ...result, id: `${group}/${result.file}#${index + 1}` }));
}

/**
 * Replays all that match; `only`: just those files. Each lane has a cluster of its own and plays one transcript at a
 * time, so a transcript meets no other's definitions or nodes, and the clock can skip its waits. `sources` are folders
 * of recordings to read instead of the usual ones. `program` is the pinned kubectl that recorded them, because another
 * version's own changes would count as differences.
 */
export async function replay(
  pattern = '',
  only,
  lanes = Math.min(MAX_LANES, availableParallelism() + 1),
  sources = SOURCES,
  program = 'transcripts/kubectl',
) {
  const { file: kubectl } = await ensureProgram(program);
  const results = [];
  for (const [group, args] of Object.entries(GROUPS)) {
    const files = transcriptsOf(group, pattern, sources).filter(
      (file) => !only || only.has(`${group}/${path.basename(file)}`),
    );
    // Those that change nodes come last.
    const queue = [...files.filter((file) => !isAlone(file)), ...files.filter(isAlone)];
    const lane = async (cluster) => {
      for (let file = queue.shift(); file; file = queue.shift())
        results.push(...(await replayFile(group, file, cluster, kubectl)));
    };
    await Promise.all(files.slice(0, lanes).map(() => withCluster(args, lane)));
  }
  return results.sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
}

export function listedEqual() {
  return existsSync(equalFile)
    ? readFileSync(equalFile, 'utf8')
        .split('\n')
        .filter((line) => line !== '' && !line.startsWith('#'))
    : [];
}

async function main() {
  const {
    values: { accept },
    positionals: [pattern = ''],
  } = readArguments(import.meta.url, { options: { accept: { type: 'boolean', default: false } }, most: 1 });
  await bootstrap({ withTools: true });
  await ensureHeadlessBundle();
  const results = await replay(pattern);
  const equal = results.filter((result) => result.equal);
  for (const { id, command } of results.filter((result) => !result.equal))
    console.log(`not equal  ${id}  ${command.split('\n')[0]}`);
  console.log(
    `${equal.length} of ${results.length} commands equal (${((100 * equal.length) / Math.max(1, results.length)).toFixed(1)} %)`,
  );
  if (accept) {
    // Only adds: what was equal once and is not today is a loss to look at, never a line to drop.
    const all = [...new Set([...listedEqual(), ...equal.map(({ id }) => id)])].sort();
    writeFileSync(
      equalFile,
      `# Commands whose output equals a real cluster's. Written by: npm run conformance -- --accept\n${all.join('\n')}\n`,
    );
  }
  const lost = listedEqual().filter((id) => results.some((result) => result.id === id && !result.equal));
  for (const id of lost) console.log(`lost  ${id}`);
  process.exit(lost.length > 0 ? 1 : 0);
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) await main();
