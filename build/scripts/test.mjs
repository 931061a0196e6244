#!/usr/bin/env node
// npm test [-- --all | --only LIST] [--no-cache]
//
// From a fresh clone, sets up what is missing and runs the static checks, the unit tests, the API transcripts and one
// pass through the real window. The last line is `N passed, N failed, N skipped`. The times go to .cache/test-times.json.
//
//   --all         then the long suites too: host, conformance, e2e, packaged, chapters, kind
//   --only LIST   only these suites, by the names that a run prints: lint,unit
//                 These run only when named: why, installer-smoke, npm-installs, wine
//   --no-cache    also run the proofs whose inputs have passed before
import { readArguments } from './arguments.mjs';
import { audit } from './audit.mjs';
import { bootstrap, ensureApp, ensureHeadlessBundle, ensureRuntime } from './bootstrap.mjs';
import { runEndToEnd } from './e2e.mjs';
import { labProofs } from './suites/chapters.mjs';
import { kindSuite } from './suites/kind.mjs';
import { npmInstalls } from './suites/npm-installs.mjs';
import { packagedApp, SMOKE_TEST } from './suites/packaged-app.mjs';
import { runSuites } from './suites/report.mjs';
import { limitSecondTries } from './suites/second-tries.mjs';
import { installerSmoke } from './suites/smoke.mjs';
import { staticChecks } from './suites/static-checks.mjs';
import { timesRecorder } from './suites/times.mjs';
import { transcripts } from './suites/transcripts.mjs';
import { hostTests, unitTests } from './suites/unit.mjs';
import { wine } from './suites/wine.mjs';

const { values } = readArguments(import.meta.url, {
  options: { all: { type: 'boolean' }, only: { type: 'string' }, 'no-cache': { type: 'boolean' } },
});

/** Stored objects are frozen, so that code that mutates one fails. The other suites test the program as it ships. */
const FROZEN = { KUBE_CACHE_MUTATION_DETECTOR: 'true' };
const proofs = (name, ...args) => ({
  name,
  run: () => labProofs(name, [...args, ...(values['no-cache'] ? [] : ['--cache'])], FROZEN),
});

/** These need the cores at once and often wait, so they run one at a time, and all suites that compute give way to them. */
const inRealTime = (name, run) => ({ name, run: limitSecondTries(name, run), lane: 'real time' });

const CHEAP = [
  ...staticChecks,
  { name: 'audit', run: audit, lane: 'real time' },
  inRealTime('api-conformance', () => transcripts('api')),
];
const UNIT = { name: 'unit', run: unitTests };
const WINDOW = inRealTime('window', () => runEndToEnd(SMOKE_TEST));
const LONG = [
  inRealTime('conformance', () => transcripts('workloads', 'runtime')),
  UNIT,
  { name: 'host', run: hostTests },
  inRealTime('e2e', () => runEndToEnd([], FROZEN)),
  inRealTime('packaged', packagedApp),
  // Proofs have no limits in real time, so they can do with what the other suites leave of the cores.
  { ...proofs('chapters'), lane: 'proofs', after: ['unit', 'host'] },
  { name: 'kind', run: () => kindSuite(values.only !== undefined), lane: 'kind', after: ['host', 'conformance'] },
];

const BY_NAME = [
  ...CHEAP,
  ...LONG,
  // The e2e and chapters suites include these two.
  WINDOW,
  proofs('why', '--why'),
  { name: 'installer-smoke', run: installerSmoke, after: ['packaged', 'window', 'e2e'] },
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
const suites = named
  ? BY_NAME.filter((suite) => named.includes(suite))
  : [...CHEAP, ...(values.all ? LONG : [UNIT, WINDOW])];
await bootstrap({ withTools: true });
// Unit tests and proofs are faster on Electron's runtime, so it comes first. The window's suite reports a failure here.
const opensWindow = suites.some(({ name }) => name === 'window' || name === 'e2e');
const runtime = opensWindow && ensureRuntime({ display: true }).catch((error) => console.log(error.message));
await ensureHeadlessBundle();
await ensureApp();
await runtime;
process.exitCode = (await runSuites(suites, console.log, timesRecorder())) ? 0 : 1;
