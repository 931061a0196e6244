// What every proof depends on: the source of the labs tool and of `lab` without the error advice, and the system.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../paths.mjs';
import { testNode } from '../setup/test-node.mjs';
import { digestOf, digestOfFiles, prune, testCacheFolder } from './test-cache.mjs';
import { systemDigest } from './test-inputs.mjs';

/** @typedef {Record<string, { imports: readonly { path: string }[] }>} Modules the inputs of esbuild's metafiles */

export const LABS_TOOL = 'app/cli/labs-tool/labs-tool.ts';
export const LAB_COMMAND = 'app/cli/lab/main.ts';
export const PROOF_SOURCES = 'out/proof-sources.json';
/** It alone leads to the advice, and holds its own part of `lab --help`. A proof that runs it is not cached. */
const ERROR_COMMAND = 'app/lab-server/error-command.ts';
/** What builds and starts those programs. The lock file stands for the packages. */
const BUILD_FILES = ['package-lock.json', 'tsconfig.base.json', 'build/scripts/labs.mjs', 'build/scripts/bundle'];

/** @param {Modules} modules @param {readonly string[]} resources what they read at run time @returns {string[]} */
export function proofSources(modules, resources) {
  const reached = new Set([LABS_TOOL, LAB_COMMAND]);
  for (const importer of reached) {
    if (importer === ERROR_COMMAND) continue;
    for (const { path: imported } of modules[importer]?.imports ?? []) reached.add(imported);
  }
  const own = [...reached].filter((name) => name in modules && !name.includes('node_modules/'));
  return [...own, ...resources, ...BUILD_FILES];
}

/** @param {string} checkout one that is built @returns {string} */
export function proofProgramDigest(checkout) {
  return digestOfFiles(checkout, JSON.parse(readFileSync(path.join(checkout, PROOF_SOURCES), 'utf8')));
}

/** The variables by which the labs tool finds its cache. @returns {Promise<Record<string, string>>} */
export async function proofCacheSettings() {
  const program = proofProgramDigest(root);
  const runtime = execFileSync(testNode, ['--version'], { encoding: 'utf8' });
  const folder = await testCacheFolder();
  prune(folder);
  return { ORRERY_TEST_CACHE: folder, ORRERY_PROOF_PROGRAM: digestOf([program, runtime, systemDigest()]) };
}
