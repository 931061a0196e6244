#!/usr/bin/env node
// node build/scripts/test-installed.mjs
//
// Tests the Orrery that is installed on this computer. The self-test runs from the Start menu, Applications or the desktop
// entry, on Linux under both X11 and Wayland, and then from the command line. Use an account that has never opened Orrery.
import { homedir } from 'node:os';
import path from 'node:path';
import { readArguments } from './arguments.mjs';
import { withDisplay } from './display.mjs';
import { fail } from './fail.mjs';
import { installedLayout } from './installers/installed-layout.mjs';
import { withWayland } from './installers/wayland.mjs';
import { root } from './paths.mjs';
import { run } from './run.mjs';
import { installerSmoke } from './suites/smoke.mjs';

readArguments(import.meta.url);
const { executable, data, launcher } = installedLayout(process.platform, process.env);
const selfTest = [path.join(root, 'out/hosts/self-test.mjs'), '--desktop', data, ...launcher];

/** @param {NodeJS.ProcessEnv} env */
const openFromDesktop = (env) => run(process.execPath, selfTest, { env, cwd: homedir() });

console.log('From the desktop:');
await withDisplay(openFromDesktop).catch(fail);
if (process.platform === 'linux') {
  console.log('From the desktop, on Wayland:');
  await withWayland(openFromDesktop).catch(fail);
}
console.log('From the command line:');
const { failed } = await installerSmoke(executable);
process.exitCode = failed === 0 ? 0 : 1;
