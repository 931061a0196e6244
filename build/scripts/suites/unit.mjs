import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fastRuntime } from '../fast-runtime.mjs';
import { cache, root } from '../paths.mjs';
import { ensureOlderClients } from '../programs.mjs';
import { capture } from '../run.mjs';
import { ensurePackages } from '../system.mjs';
import { lowPriority } from './priority.mjs';

const OPTIONAL_PACKAGES = {
  '/usr/lib/python3/dist-packages/kubernetes': 'python3-kubernetes',
  '/usr/bin/zsh': 'zsh',
  '/usr/bin/fish': 'fish',
};

/** These start the whole cluster host for every test, and so run with the long suites. */
const HOST_TESTS = [
  'app/hosts/cluster-host/interrupted.test.ts',
  'app/hosts/cluster-host/workspaces.test.ts',
  'app/hosts/cluster-host/practice-host.test.ts',
  'app/hosts/cluster-host/released-data.test.ts',
  'app/hosts/cluster-host/exam/exam-host.test.ts',
];

export const unitTests = () => runVitest(HOST_TESTS.map((file) => `--exclude=${file}`));
export const hostTests = () => runVitest(HOST_TESTS);

/** @param {readonly string[]} selection @returns {Promise<import('./report.mjs').Result>} */
async function runVitest(selection) {
  await ensureOlderClients();
  if (process.platform === 'linux') {
    // Tests that need one of these skip themselves, and are counted.
    await ensurePackages(OPTIONAL_PACKAGES, 'A few tests').catch((error) => console.log(error.message));
  }
  const file = path.join(cache, 'vitest.json');
  mkdirSync(cache, { recursive: true });
  rmSync(file, { force: true });
  const args = [
    // For the workers too. A simulated cluster makes many objects that die young.
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    'node_modules/vitest/vitest.mjs',
    'run',
    ...selection,
    '--silent=passed-only',
    '--reporter=dot',
    '--reporter=json',
    `--outputFile=${file}`,
  ];
  const { executable, env } = fastRuntime();
  const { code, output } = await capture(...lowPriority(executable, args), { env: { ...env, ORRERY_FACTS: '1' } });
  if (!existsSync(file)) return { passed: 0, failed: 1, output };
  /** @type {import('vitest/reporters').JsonTestResults} */
  const report = JSON.parse(readFileSync(file, 'utf8'));
  const skipped = report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      .map(({ fullName }) => `${path.relative(root, name)}: ${fullName}`),
  );
  // A file that does not load, or an unhandled rejection, fails the run without failing a test.
  return {
    passed: report.numPassedTests,
    failed: Math.max(report.numFailedTests, code === 0 ? 0 : 1),
    skipped,
    output,
  };
}
