#!/usr/bin/env node
// npm run e2e [-- ARGUMENTS]
//
// Drives the real Electron app as a person would. Screenshots go to test-results/. ARGUMENTS are Playwright's: a part of a file's
// name, -g "part of a test's name", --repeat-each 5.
// With ORRERY_PACKAGED=dist/linux-unpacked/orrery it does the same to an app that `npm run dist -- --for-tests` has packaged.
import path from 'node:path';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { tellHelp } from './arguments.mjs';
import { bootstrap, ensureApp, ensureHeadlessBundle, ensureRuntime } from './bootstrap.mjs';
import { withDisplay } from './display.mjs';
import { cache, root } from './paths.mjs';
import { capture, run } from './run.mjs';
import { ensureSystemLibraries } from './setup/system.mjs';

const cli = path.join(root, 'node_modules/@playwright/test/cli.js');

async function prepare() {
  await ensureHeadlessBundle();
  const packaged = process.env['ORRERY_PACKAGED'];
  if (packaged) {
    await ensureSystemLibraries({ display: true });
    return { ORRERY_PACKAGED: path.resolve(root, packaged), ORRERY_ROOT: root };
  }
  const { environment } = await ensureRuntime({ display: true });
  await ensureApp();
  return { ...environment, ORRERY_ROOT: root };
}

/** For `npm test`: the counts, and what failed. */
export async function runEndToEnd(args = [], more = {}) {
  const environment = { ...(await prepare()), ...more };
  const report = path.join(cache, 'playwright.json');
  mkdirSync(cache, { recursive: true });
  rmSync(report, { force: true });
  return withDisplay(async (env) => {
    await capture(process.execPath, [cli, 'test', '-c', 'e2e', '--reporter=list,json', '--retries=1', ...args], {
      env: {
        ...env,
        ...environment,
        PLAYWRIGHT_JSON_OUTPUT_NAME: report,
        PLAYWRIGHT_LIST_PRINT_FAILURES_INLINE: '1',
        FORCE_COLOR: '0',
      },
      echo: true,
    });
    const { stats, suites, errors } = JSON.parse(readFileSync(report, 'utf8'));
    const passed = stats.expected + stats.flaky;
    const tests = testsOf(suites);
    const namesOf = (outcome) =>
      tests.filter(({ status }) => status === outcome).map(({ file, title }) => `${file}: ${title}`);
    return {
      passed,
      failed: stats.unexpected + errors.length + (tests.length === 0 ? 1 : 0),
      late: namesOf('flaky'),
      skipped: namesOf('skipped'),
      // The errors stood far above, where a log that keeps only its end loses them.
      output: [
        ...tests.filter(({ firstError }) => firstError).map(({ file, firstError }) => `${file}: ${firstError}`),
        ...namesOf('unexpected').map((name) => `failed twice: ${name}`),
      ].join('\n'),
      // After an error outside a test, no result can be trusted.
      tests: errors.length === 0 ? tests : [],
    };
  });
}

/** @returns {{ file: string, title: string, status: string, firstError?: string }[]} */
const testsOf = (suites = []) =>
  suites.flatMap(({ specs = [], suites: inner }) => [
    ...specs.flatMap(({ file, title, tests }) =>
      tests.map(({ status, results }) => ({ file, title, status, firstError: results[0]?.errors[0]?.message })),
    ),
    ...testsOf(inner),
  ]);

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  tellHelp(import.meta.url);
  await bootstrap({ withTools: true });
  const environment = await prepare();
  await withDisplay((env) =>
    run(process.execPath, [cli, 'test', '-c', 'e2e', ...process.argv.slice(2)], { env: { ...env, ...environment } }),
  ).catch(() => process.exit(1));
}
