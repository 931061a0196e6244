#!/usr/bin/env node
// npm test [-- --check | --landing | --all] [--only LIST] [--no-cache] [--shard I/N] [--seed N]
//
// From a fresh clone, sets up what is missing and runs the type check, the quick unit tests, a few transcripts and one
// pass through the real window. The last line is `N passed, N failed, N skipped`. The times go to .cache/test-times.json.
// A suite that fails does not stop the others.
//
//   --check       what `npm run check` runs: no tests, but the types, format, imports, dead code, linter and audit
//   --landing     what a change must pass: also those checks, host, the book, all transcripts, the main window tests, every
//                 figure and solution, all routes of the content that differs from .ci/every-route-passed, a fixed tenth of
//                 the quick ones, and the sweep without drawn combinations
//   --all         the full run: also every route, host and window test, and the suites packaged, chromium, firefox and kind
//   --only LIST   only these suites, by the names that a run prints: lint,unit
//                 These run only when named: why, installer-smoke, npm-installs, wine
//   --no-cache    also run what has passed before with the same inputs. ORRERY_TEST_CACHE names the cache's folder
//   --shard I/N   of the proofs, only the I-th of N parts
//   --seed N      searches: draws other values for property tests, tasks, reps, challenges and the sweep's combinations
import { readFileSync } from 'node:fs';
import { readArguments } from './arguments.mjs';
import { audit } from './audit.mjs';
import { bootstrap, ensureApp, ensureHeadlessBundle, ensureRuntime } from './bootstrap.mjs';
import { runEndToEnd } from './e2e.mjs';
import { ensureFluxClient } from './setup/flux-client.mjs';
import { testNode } from './setup/test-node.mjs';
import { bookBuilds } from './suites/book.mjs';
import { labProofs } from './suites/chapters.mjs';
import { chromiumSmoke, installChromium } from './suites/chromium.mjs';
import { installDesktop } from './suites/desktops.mjs';
import { bookInFirefox, installFirefox } from './suites/firefox.mjs';
import { kindSuite } from './suites/kind.mjs';
import { npmInstalls } from './suites/npm-installs.mjs';
import { packagedApp } from './suites/packaged-app.mjs';
import { flagsToRepeat } from './suites/repeat.mjs';
import { runSuites } from './suites/report.mjs';
import { limitSecondTries } from './suites/second-tries.mjs';
import { skippedRecorder } from './suites/skipped.mjs';
import { installerSmoke } from './suites/smoke.mjs';
import { staticChecks } from './suites/static-checks.mjs';
import { budgetOf } from './suites/suite-budgets.mjs';
import { prune, TestCache, testCacheFolder } from './suites/test-cache.mjs';
import { inputsReader } from './suites/test-inputs.mjs';
import { timesRecorder } from './suites/times.mjs';
import { transcripts } from './suites/transcripts.mjs';
import { hostTests, unitTests } from './suites/unit.mjs';
import { windowTests } from './suites/window.mjs';
import { wine } from './suites/wine.mjs';

const { values } = readArguments(import.meta.url, {
  options: {
    all: { type: 'boolean' },
    check: { type: 'boolean' },
    landing: { type: 'boolean' },
    seed: { type: 'string' },
    only: { type: 'string' },
    'no-cache': { type: 'boolean' },
    shard: { type: 'string' },
  },
});

/** Stored objects are frozen, so that code that mutates one fails. The other suites test the program as it ships. */
const FROZEN = { KUBE_CACHE_MUTATION_DETECTOR: 'true' };
const run = values.all ? 'full' : values.landing ? 'landing' : values.check ? 'check' : 'quick';
const isLanding = run === 'landing';
const provenCommit = () => readFileSync(new URL('../../.ci/every-route-passed', import.meta.url), 'utf8').trim();
const seedFlags = values.seed ? ['--seed', values.seed] : [];
if (values.seed) process.env['ORRERY_TEST_SEED'] = values.seed;
const proofFlags = [
  ...(values['no-cache'] ? [] : ['--cache']),
  ...(values.shard ? ['--shard', values.shard] : []),
  ...(isLanding ? ['--changed', provenCommit()] : []),
  ...seedFlags,
];
const proofs = (name, ...args) => ({
  name,
  run: () => labProofs(name, [...args, ...proofFlags], FROZEN),
});

/** Every run plays each fault alone. Only the full run and a search add drawn combinations. */
const sweepFlags = ['--sweep', values.all ? '200' : values.seed ? '12' : '0'];

/** These need the cores at once and often wait, so they run one at a time, and all suites that compute give way to them. */
const inRealTime = (name, run) => ({ name, run: limitSecondTries(run), lane: 'real time' });

/** From the API server to a running container. */
const SAMPLE = [
  'api/apply-client',
  'api/crd-columns',
  'api/rbac-can-i',
  'workloads/deploy-scaling',
  'runtime/logs-basic',
];

const STATIC = [...staticChecks(() => cache), { name: 'audit', run: audit, lane: 'real time' }];
const TYPES = STATIC.filter(({ name }) => name === 'types' || name === 'script-types');
const TRANSCRIPTS = inRealTime('conformance-sample', () => transcripts(SAMPLE, cache));
const UNIT = { name: 'unit', run: unitTests };
/** In the full run, the chromium suite builds the book. */
const BOOK = { name: 'book', run: bookBuilds, lane: 'lint' };
const WINDOW = inRealTime('window', () => runEndToEnd(['first-light', '-g', 'a learner applies a Pod']));
const LONG = [
  inRealTime('api-conformance', () => transcripts(['api/'], cache)),
  inRealTime('conformance', () => transcripts(['workloads/', 'runtime/'], cache)),
  UNIT,
  { name: 'host', run: () => hostTests({ isLanding }) },
  inRealTime('e2e', () => windowTests(FROZEN, cache, isLanding ? { tag: '@landing' } : {})),
  inRealTime('packaged', packagedApp),
  inRealTime('chromium', () => chromiumSmoke(testNode)),
  inRealTime('firefox', bookInFirefox),
  // Proofs have no limits in real time, so they can do with what the other suites leave of the cores.
  { ...proofs('chapters'), lane: 'proofs', after: ['unit', 'host'] },
  { ...proofs('sweep', ...sweepFlags), lane: 'proofs', after: ['unit', 'host'] },
  {
    name: 'kind',
    run: () => kindSuite(values.only !== undefined && !values.all, cache),
    lane: 'kind',
    after: ['host', 'conformance', 'e2e', 'packaged', 'chromium', 'firefox'],
  },
];

const ONLY_IN_FULL_RUN = ['packaged', 'chromium', 'firefox', 'kind'];
const RUNS = {
  check: STATIC,
  quick: [...TYPES, UNIT, TRANSCRIPTS, WINDOW],
  landing: [...STATIC, BOOK, ...LONG.filter(({ name }) => !ONLY_IN_FULL_RUN.includes(name))],
  full: [...STATIC, ...LONG],
};

const BY_NAME = [
  ...STATIC,
  ...LONG,
  // The long suites include these four.
  BOOK,
  TRANSCRIPTS,
  WINDOW,
  proofs('why', '--why'),
  { name: 'installer-smoke', run: () => installerSmoke(), after: ['packaged', 'window', 'e2e'] },
  { name: 'npm-installs', run: npmInstalls, after: ['packaged', 'window', 'e2e'] },
  { name: 'wine', run: wine },
];

function suiteNamed(wanted) {
  const suite = BY_NAME.find(({ name }) => name === wanted);
  if (suite) return suite;
  console.error(`error: no suite is named "${wanted}". Choose from ${BY_NAME.map(({ name }) => name).join(', ')}.`);
  return process.exit(1);
}

const named = values.only?.split(',').map(suiteNamed);
const chosen = named ? BY_NAME.filter((suite) => named.includes(suite)) : RUNS[run];
const suites = chosen.map((suite) => ({ ...suite, budgetSeconds: budgetOf(suite.name, run) }));
/** The static checks read only the sources, so they need no kubectl and no built app. */
const hasTests = chosen.some((suite) => !STATIC.includes(suite));
await bootstrap({ withTools: hasTests });
// Unit tests and proofs are faster on Electron's runtime, so it comes first. The window's suite reports a failure here.
// Inside the kind rig, nothing can be downloaded.
const opensWindow = suites.some(({ name }) => ['window', 'e2e', 'kind'].includes(name));
const runtime = opensWindow && ensureRuntime({ display: true }).catch((error) => console.log(error.message));
const cacheFolder = await testCacheFolder();
prune(cacheFolder);
const build = () => hasTests && Promise.all([ensureHeadlessBundle(), ensureApp()]);
await build();
await runtime;
if (suites.some(({ name }) => name === 'chromium')) await installChromium();
if (suites.some(({ name }) => name === 'firefox')) await installFirefox();
if (suites.some(({ name }) => name === 'e2e')) await installDesktop('laptop');
if (run === 'full' && suites.some(({ name }) => name === 'e2e')) await installDesktop('orca');
if (run === 'full' && suites.some(({ name }) => name === 'host'))
  process.env['ORRERY_FLUX'] ??= await ensureFluxClient();
const cache = new TestCache(cacheFolder, await inputsReader(), !values['no-cache']);
// Only a file that was saved meanwhile is built again. The cache must describe what is tested.
await build();
const recorders = [timesRecorder(), skippedRecorder()];
const record = (outcome) => recorders.forEach((recorder) => recorder(outcome));
process.exitCode = (await runSuites(suites, console.log, record, flagsToRepeat(values))) ? 0 : 1;
