#!/usr/bin/env node
// npm run bench [-- --only NAME] [--json] [--app FOLDER]
//
// The benchmarks of build/bench, one process each: a table with each figure's budget and the part of it that was used. Never
// judges: the figures are for people.
//
//   --only NAME   one of start, api, pods, scheduler, clock, planes, store, saved, ticking, disks, journey, why, rehearsal, runaway, diagram, app, workspaces, continue, figures, reading, today, context
//   --json        one JSON object as the last line instead of the table
//   --app FOLDER  with --only and a benchmark of the window: measures the built app of another checkout, to compare two versions
import path from 'node:path';
import { spawn } from 'node:child_process';
import { readArguments } from './arguments.mjs';
import { bootstrap, ensureApp, ensureHeadlessBundle, ensureRuntime } from './bootstrap.mjs';
import { withDisplay } from './display.mjs';
import { budgetOf } from './budgets.mjs';
import { ensureKubectl } from './setup/programs.mjs';
import { headlessBundle, root } from './paths.mjs';
import { withCluster } from './with-cluster.mjs';

/**
 * What each needs around it: nothing, a cluster of its own, or the app on a screen. `inside`: the simulator runs in the
 * benchmark's own process. Both kinds of cluster run on Electron's runtime, as in the app; `start` on Node.js, as `npm run cluster`.
 */
const BENCHES = {
  start: 'nothing',
  api: 'cluster',
  pods: 'inside',
  scheduler: 'inside',
  clock: 'inside',
  planes: 'inside',
  store: 'inside',
  saved: 'inside',
  ticking: 'inside',
  disks: 'inside',
  journey: 'inside',
  why: 'inside',
  rehearsal: 'inside',
  runaway: 'inside',
  diagram: 'app',
  app: 'app',
  workspaces: 'app',
  continue: 'app',
  figures: 'app',
  reading: 'app',
  today: 'app',
  context: 'app',
};

/** A benchmark that waits for something that never comes must not hold up the others. */
const LIMIT_MINUTES = 15;

const { values } = readArguments(import.meta.url, {
  options: { only: { type: 'string' }, app: { type: 'string' }, json: { type: 'boolean', default: false } },
});
if (values.only !== undefined && !(values.only in BENCHES)) {
  process.stderr.write(
    `error: there is no benchmark ${values.only}.\nUse one of: ${Object.keys(BENCHES).join(', ')}.\n`,
  );
  process.exit(1);
}
if (values.app !== undefined && BENCHES[values.only] !== 'app') {
  process.stderr.write('error: --app needs --only with a benchmark of the window, such as reading.\n');
  process.exit(1);
}
await bootstrap({ withTools: true });
// That module needs packages, which a fresh clone has only now.
const { bundleBench } = await import('./bundle/bench.mjs');
await ensureHeadlessBundle();
const { kubectl } = await ensureKubectl();

async function appRuntime() {
  return {
    executable: (await ensureRuntime({ display: false })).executable,
    environment: { ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: undefined },
  };
}

/** Runs one benchmark in a process of its own; its last line is its figures. */
async function measure(name, environment) {
  const isInside = BENCHES[name] === 'inside';
  const program = isInside
    ? [await bundleBench(name)]
    : ['--import', 'tsx', path.join(root, `build/bench/${name}.bench.ts`)];
  const { executable, environment: own } = isInside
    ? await appRuntime()
    : { executable: process.execPath, environment: {} };
  const child = spawn(executable, program, {
    cwd: root,
    env: { ...process.env, ...environment, ...own, ORRERY_HEADLESS_BUNDLE: headlessBundle, ORRERY_KUBECTL: kubectl },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: LIMIT_MINUTES * 60_000,
  });
  let output = '';
  child.stdout.on('data', (data) => (output += data));
  const code = await new Promise((resolve) => child.once('exit', resolve));
  if (child.killed) throw new Error(`the benchmark ${name} did not end within ${LIMIT_MINUTES} minutes`);
  if (code !== 0) throw new Error(`the benchmark ${name} ended with exit ${code}`);
  return JSON.parse(output.trim().split('\n').at(-1));
}

async function inItsPlace(name) {
  if (BENCHES[name] === 'cluster')
    return withCluster(
      ['--addons', 'none'],
      ({ kubeconfig, pid }) => measure(name, { KUBECONFIG: kubeconfig, ORRERY_BENCH_PID: String(pid) }),
      await appRuntime(),
    );
  if (BENCHES[name] !== 'app') return measure(name, {});
  const { executable, environment } = await ensureRuntime({ display: true });
  await ensureApp();
  return withDisplay((env) =>
    measure(name, {
      ...env,
      ...environment,
      ORRERY_ELECTRON: executable,
      ORRERY_ROOT: path.resolve(values.app ?? root),
    }),
  );
}

const all = {};
const budgets = {};
let failed = false;

function tell(name, figures) {
  for (const [figure, value] of Object.entries(figures)) {
    const budget = budgetOf(name, figure, value);
    if (budget) budgets[`${name}.${figure}`] = budget;
    if (values.json) continue;
    const shown = budget
      ? `${budget.most === undefined ? 'at least' : 'at most '} ${String(budget.most ?? budget.least).padStart(7)}   × ${budget.ratio.toFixed(2)}`
      : '';
    console.log(`${name.padEnd(10)} ${figure.padEnd(26)} ${String(value).padStart(10)}   ${shown}`.trimEnd());
  }
}
for (const name of Object.keys(BENCHES)) {
  if (values.only !== undefined && values.only !== name) continue;
  try {
    all[name] = await inItsPlace(name);
    tell(name, all[name]);
  } catch (error) {
    failed = true;
    process.stderr.write(`error: ${error.message}\n`);
  }
}
if (values.json) console.log(JSON.stringify({ ...all, budgets }));
process.exit(failed ? 1 : 0);
