import { accessSync, constants, existsSync, mkdirSync, statfsSync } from 'node:fs';
import path from 'node:path';
import { FALLBACK_DESCRIPTION, findElectron } from './setup/electron.mjs';
import { manifest } from './manifest.mjs';
import { cache, tools } from './paths.mjs';
import { capture } from './run.mjs';
import { macosProblem } from './setup/macos-version.mjs';
import { sandboxProblem } from './setup/sandbox.mjs';
import { hasDisplay, missingLibraries } from './setup/system.mjs';

/** @typedef {[status: 'ok' | 'note' | 'FAIL', detail: string]} Finding */

const NEEDED_GIGABYTES = 1;
const TIMEOUT_MS = 10_000;

/** @param {string} name @param {string[]} args @returns {Promise<Finding>} */
async function bundledTool(name, ...args) {
  const file = path.join(tools, process.platform === 'win32' ? `${name}.exe` : name);
  if (!existsSync(file)) return ['note', 'The first start downloads it.'];
  const { code, output } = await capture(file, args, { timeout: TIMEOUT_MS });
  return code === 0
    ? ['ok', `${/v\d[\d.]+/.exec(output)?.[0]}, ${file}`]
    : ['FAIL', `It does not run. Delete ${file} and start Orrery.`];
}

/** @type {Record<string, () => Finding | Promise<Finding>>} */
const CHECKS = {
  // An unsupported version has already ended the process, in setup/node-version.cjs.
  'Node.js': () => ['ok', process.version],
  Cache() {
    mkdirSync(cache, { recursive: true });
    accessSync(cache, constants.W_OK);
    const { bavail, bsize } = statfsSync(cache);
    const free = (bavail * bsize) / 1e9;
    return free < NEEDED_GIGABYTES
      ? ['FAIL', `Free ${NEEDED_GIGABYTES} GB for ${cache}.`]
      : ['ok', `${cache}, ${free.toFixed(0)} GB free`];
  },
  Display: () => (hasDisplay() ? ['ok', 'found'] : ['note', 'There is none. `orrery cluster` works without one.']),
  async Libraries() {
    const missing = await missingLibraries();
    return missing.length === 0
      ? ['ok', 'found']
      : ['FAIL', `On Debian and Ubuntu: sudo apt-get install ${missing.join(' ')}`];
  },
  Electron() {
    const problem = macosProblem();
    if (problem) return ['FAIL', problem];
    const found = findElectron();
    if (!found) return ['note', 'The first start downloads it.'];
    return found.fallback
      ? ['note', `${FALLBACK_DESCRIPTION}. Each start tries the official download.`]
      : ['ok', manifest.devDependencies.electron];
  },
  Sandbox() {
    if (process.getuid?.() === 0) return ['note', 'Chromium has no sandbox as root. Use an ordinary account.'];
    const found = findElectron();
    if (!found) return ['note', 'Checked once Electron is downloaded.'];
    const problem = sandboxProblem(found.executable);
    return problem ? ['FAIL', problem] : ['ok', 'no restriction found'];
  },
  async Terminal() {
    await import('@lydell/node-pty');
    return ['ok', 'node-pty loads'];
  },
  kubectl: () => bundledTool('kubectl', 'version', '--client'),
  helm: () => bundledTool('helm', 'version', '--short'),
  async Docker() {
    const { code, output } = await capture('docker', ['version', '--format', '{{.Server.Version}}'], {
      timeout: TIMEOUT_MS,
    });
    return code === 0 ? ['ok', output.trim()] : ['note', 'Not installed or not running. Only kind clusters need it.'];
  },
};

/** Prints one line for each check. Downloads nothing. @returns {Promise<boolean>} whether Orrery can run */
export async function doctor() {
  let isHealthy = true;
  for (const [name, check] of Object.entries(CHECKS)) {
    const [status, detail] = await Promise.resolve()
      .then(check)
      .catch((error) => ['FAIL', error.message]);
    console.log(`${status.padEnd(5)} ${name.padEnd(10)} ${detail}`);
    if (status === 'FAIL') isHealthy = false;
  }
  return isHealthy;
}
