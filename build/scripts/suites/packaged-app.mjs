import { readFileSync } from 'node:fs';
import path from 'node:path';
import { packedExecutable } from '../installers/packed-layout.mjs';
import { capture } from '../run.mjs';
import { selfTest } from './smoke.mjs';

/** Of the development mode's main process, Vite's client and source maps. */
const DEVELOPMENT_MARKS = ['ORRERY_DEV_PORTS', '--inspect=127.0.0.1', '/@vite/client', 'js.map":{"size"'];

/** An archive is a JSON list of its files, and then their bytes. @param {string} executable */
function developmentCodeIn(executable) {
  const resources = process.platform === 'darwin' ? '../Resources' : 'resources';
  const archive = readFileSync(path.join(path.dirname(executable), resources, 'app.asar'));
  return DEVELOPMENT_MARKS.filter((mark) => archive.includes(mark));
}

/** @returns {Promise<import('./report.mjs').Result>} */
export async function packagedApp() {
  const { code, output } = await capture(process.execPath, ['build/scripts/dist.mjs', '--dir']);
  if (code !== 0) return { passed: 0, failed: 1, output };
  const found = developmentCodeIn(packedExecutable(process.platform, process.arch));
  if (found.length > 0) return { passed: 0, failed: 1, output: `The package contains ${found.join(', ')}.` };
  return selfTest(packedExecutable(process.platform, process.arch));
}
