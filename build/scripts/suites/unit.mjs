import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { testNode } from '../setup/test-node.mjs';
import { cache, root } from '../paths.mjs';
import { ensureOlderClients } from '../setup/programs.mjs';
import { capture } from '../run.mjs';
import { ensureShellAddOns } from '../setup/shell-add-ons.mjs';
import { ensurePackages } from '../setup/system.mjs';
import { HOST_TESTS, SLOW_HOST_TESTS } from './host-tests.mjs';
import { lowPriority } from './priority.mjs';

const OPTIONAL_PACKAGES = {
  '/usr/lib/python3/dist-packages/kubernetes': 'python3-kubernetes',
  '/usr/bin/zsh': 'zsh',
  '/usr/bin/fish': 'fish',
  '/usr/bin/tmux': 'tmux',
  '/usr/bin/screen': 'screen',
  '/usr/bin/vim': 'vim',
  '/usr/bin/direnv': 'direnv',
};

export const unitTests = () =>
  runVitest(
    'unit',
    HOST_TESTS.map((start) => `--exclude=${start.replace(/\/$/, '/**')}`),
  );
/** Many of them wait for real programs, so they get one worker more than there are cores.
 * @param {{ isLanding: boolean }} run */
export function hostTests({ isLanding }) {
  const leftOut = isLanding ? SLOW_HOST_TESTS.map((file) => `--exclude=${file}`) : [];
  return runVitest('host', [...HOST_TESTS, ...leftOut, `--maxWorkers=${availableParallelism() + 1}`]);
}

/** The slowest first. @param {import('vitest/node').JsonTestResults} report */
function timesOfFiles({ testResults }) {
  return testResults
    .map(({ name, startTime, endTime }) => ({ file: path.relative(root, name), seconds: (endTime - startTime) / 1000 }))
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${file}\n`)
    .join('');
}

/** @param {string} suite @param {readonly string[]} selection
 * @returns {Promise<import('./report.mjs').Result>} */
async function runVitest(suite, selection) {
  await ensureOlderClients();
  if (process.platform === 'linux') {
    // Tests that need one of these skip themselves, and are counted.
    await ensurePackages(OPTIONAL_PACKAGES, 'Part of the suite').catch((error) => console.log(error.message));
    await ensureShellAddOns().catch((error) => console.log(error.message));
  }
  const file = path.join(cache, 'vitest.json');
  mkdirSync(cache, { recursive: true });
  rmSync(file, { force: true });
  const args = [
    // For the workers too. A simulated cluster makes many objects that die young.
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    // The workers keep every core busy, so the collector's helper threads only add work.
    '--single-threaded-gc',
    'node_modules/vitest/vitest.mjs',
    'run',
    ...selection,
    '--silent=passed-only',
    '--reporter=dot',
    '--reporter=json',
    `--outputFile=${file}`,
  ];
  const env = { ...process.env, ORRERY_FACTS: '1' };
  const { code, output } = await capture(...lowPriority(testNode, args), { env });
  if (!existsSync(file)) return { passed: 0, failed: 1, output };
  /** @type {import('vitest/node').JsonTestResults} */
  const report = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(path.join(cache, `${suite}.log`), timesOfFiles(report));
  /** @param {(status: string) => boolean} isWanted */
  const namesOf = (isWanted) =>
    report.testResults.flatMap(({ name, assertionResults }) =>
      assertionResults
        .filter(({ status }) => isWanted(status))
        .map(({ fullName }) => `${path.relative(root, name)}: ${fullName}`),
    );
  // A file that does not load, or an unhandled rejection, fails the run without failing a test.
  return {
    passed: report.numPassedTests,
    failed: Math.max(report.numFailedTests, code === 0 ? 0 : 1),
    failures: namesOf((status) => status === 'failed'),
    skipped: namesOf((status) => status !== 'passed' && status !== 'failed'),
    output,
  };
}
