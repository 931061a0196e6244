import { olderFiles } from '../../checks/older-files.mjs';
import { capture } from '../run.mjs';
import { lowPriority } from './priority.mjs';
import { isCode } from './test-inputs.mjs';

/** @import { Result, Suite } from './report.mjs' */
/** @import { TestCache } from './test-cache.mjs' */

// The native compiler is ten times as fast. The linter and Svelte need the other one for its API.
const TSC = 'node_modules/typescript-native/bin/tsc';

const MEMORY_FLAGS = [
  '--max-old-space-size=6144',
  // These tools keep most of what they allocate, so a large young generation saves many collections.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  // Other suites keep every core busy, so the collector's helper threads only add work.
  '--single-threaded-gc',
];

/** Tools run by their JavaScript entry: Node refuses to spawn Windows' .cmd shims.
 * @param {string[]} args @returns {Promise<Result>} */
async function runTool(args) {
  const { code, output } = await capture(...lowPriority(process.execPath, [...MEMORY_FLAGS, ...args]));
  return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1, output };
}

/** @param {string} name @param {string[]} args @returns {Suite} */
const tool = (name, ...args) => ({ name, run: () => runTool(args) });

/** TypeScript checks every script that is imported, so errors in the older, untyped ones are left out here.
 * @returns {Promise<Result>} */
async function scriptTypes() {
  const { code, output } = await capture(process.execPath, [TSC, '-p', 'build/scripts', '--pretty', 'false']);
  const errors = output.split('\n').filter((line) => /error TS\d+/.test(line));
  if (code !== 0 && errors.length === 0) return { passed: 0, failed: 1, output };
  const inNewFiles = errors.filter((line) => !olderFiles.has(line.slice(0, line.indexOf('('))));
  return inNewFiles.length === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1, output: inNewFiles.join('\n') };
}

/** Never cached, because it writes the declarations that later checks read. */
const TYPES = tool('types', TSC, '-b');

/** @type {Suite[]} */
const CHECKS = [
  tool('format', 'build/scripts/suites/check-format.mjs'),
  { name: 'script-types', run: scriptTypes },
  tool(
    'window-types',
    'node_modules/svelte-check/bin/svelte-check',
    '--tsconfig',
    'renderer/tsconfig.svelte.json',
    '--fail-on-warnings',
  ),
  tool('imports', 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs', 'app', 'renderer'),
  tool('dead-code', 'node_modules/knip/bin/knip.js', '--no-progress'),
  { ...tool('lint', 'build/scripts/lint.mjs'), lane: 'lint' },
];

/** @param {() => TestCache} openCache @returns {Suite[]} */
export function staticChecks(openCache) {
  /** @param {Suite} check @returns {Suite} */
  const cached = (check) => ({
    ...check,
    async run() {
      const cache = openCache();
      const test = { name: check.name, inputs: ['system', ...cache.inputNames.filter(isCode)] };
      if (cache.passesOf(test) > 0) return { passed: 0, failed: 0, cached: 1 };
      const result = await check.run();
      cache.record([{ test, isPassed: result.failed === 0 }]);
      return result;
    },
  });
  return [TYPES, ...CHECKS.map(cached)];
}
