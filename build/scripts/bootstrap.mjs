#!/usr/bin/env node
// npm run bootstrap
//
// Sets up whatever is missing: packages, generated files, kubectl and helm, Electron and its libraries, the built app. Does
// nothing when all is there.
import './setup/node-version.cjs';
import { existsSync, readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import path from 'node:path';
import { readArguments } from './arguments.mjs';
import { bundlerProblem } from './setup/bundler-library.mjs';
import { ensureElectron } from './setup/electron.mjs';
import { ensureKubectl } from './setup/programs.mjs';
import { npmInstallCommand } from './setup/npm.mjs';
import { root } from './paths.mjs';
import { run } from './run.mjs';
import { once } from './stamp.mjs';
import { ensureSystemLibraries } from './setup/system.mjs';
import { prepareWindowsSandbox } from './setup/windows-access.mjs';

/** npm silently leaves this package out under a Node.js that is too old, or is built for another processor. */
function nativeBundler() {
  const scope = path.join(root, 'node_modules/@rolldown');
  const prefix = `binding-${process.platform}-${process.arch}`;
  const installed = existsSync(scope) ? readdirSync(scope) : [];
  return `node_modules/@rolldown/${installed.find((name) => name.startsWith(prefix)) ?? prefix}`;
}

/** Call it before anything loads Vite. @throws if the system blocks the bundler */
export function checkBundler() {
  const problem = bundlerProblem(path.join(root, nativeBundler()));
  if (problem) throw new Error(problem);
}

export async function ensurePackages() {
  const outputs = ['node_modules/typescript', 'node_modules/esbuild', nativeBundler()];
  await once('packages', ['package-lock.json'], outputs, async () => {
    process.stderr.write('Installing packages …\n');
    // Standard output belongs to the ready line, and to the file name that `npm pack` prints.
    await run(...npmInstallCommand(['ci'], { stdio: ['ignore', 2, 2] })).catch((cause) => {
      throw new Error('The packages could not be installed. Fix what npm reports above, and run this again.', {
        cause,
      });
    });
  });
}

export async function ensureGenerated() {
  await once(
    'generated',
    [
      'build/scripts/generate/kubernetes-types.mjs',
      'build/scripts/generate/openapi-schemas.mjs',
      'app/sim/resources/schemas/types.json',
      'app/sim/resources/schemas/texts.json',
      'node_modules/@kubernetes/client-node/package.json',
    ],
    ['app/contracts/k8s/generated/index.ts', 'app/sim/resources/schemas/generated/structure.json'],
    async () => {
      process.stderr.write('Generating the Kubernetes types …\n');
      for (const script of ['kubernetes-types.mjs', 'openapi-schemas.mjs'])
        await run(process.execPath, [path.join(root, 'build/scripts/generate', script)], {
          stdio: ['ignore', 'ignore', 'inherit'],
        });
    },
  );
}

/** The simulated cluster as one file that starts at once. */
export async function ensureHeadlessBundle() {
  await once('headless', ['app', 'build/scripts/bundle'], ['out/cluster/headless.cjs'], () =>
    run(process.execPath, [path.join(root, 'build/scripts/bundle/headless.mjs')]),
  );
}

/** The desktop app: main process, utility processes and window, built. */
export async function ensureApp() {
  await Promise.all([ensureProcesses(), ensureWindow()]);
}

async function ensureWindow() {
  await once(
    'window',
    ['renderer', 'app/contracts', 'app/manifest', 'app/shared', 'build/scripts/bundle/window.mjs', 'package-lock.json'],
    ['out/renderer/index.html'],
    () => {
      checkBundler();
      return run(process.execPath, [path.join(root, 'build/scripts/bundle/window.mjs')]);
    },
  );
}

/** Everything but the window: enough for the command-line tools. */
export async function ensureProcesses() {
  await once(
    'app',
    ['app', 'labs/challenges', 'build/scripts/bundle', 'package-lock.json'],
    ['out/main/main.cjs', 'out/hosts/labs-tool.mjs', 'out/proof-sources.json'],
    () => {
      process.stderr.write('Building Orrery, which can take a minute …\n');
      return run(process.execPath, [path.join(root, 'build/scripts/bundle/app.mjs')]);
    },
  );
}

/** Electron and the system libraries that it needs; `display`: an X server too, where there is no display. */
export async function ensureRuntime({ display }) {
  await ensureSystemLibraries({ display });
  const runtime = await ensureElectron();
  await prepareWindowsSandbox(runtime.executable);
  return runtime;
}

export async function bootstrap({ withTools }) {
  await ensurePackages();
  await ensureGenerated();
  if (withTools) await ensureKubectl();
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  readArguments(import.meta.url);
  await bootstrap({ withTools: true });
  await ensureHeadlessBundle();
  await ensureRuntime({ display: true });
  await ensureApp();
}
