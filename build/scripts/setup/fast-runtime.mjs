import { spawnSync } from 'node:child_process';
import { findElectron } from './electron.mjs';

/**
 * What runs the linter and many simulated clusters: the app's own runtime where it is installed and starts, and else this Node.js.
 * The simulator needs about a third less processor time there than on Node.js 20.
 * @param {string | undefined} chosen a Node.js to use instead
 * @returns {{ executable: string, env: NodeJS.ProcessEnv }}
 */
export function fastRuntime(chosen = process.env['ORRERY_NODE']) {
  if (chosen) return { executable: chosen, env: process.env };
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: undefined };
  // On Windows, Electron has no console to print to.
  const electron = process.platform === 'win32' ? undefined : findElectron()?.executable;
  const starts = electron && spawnSync(electron, ['--version'], { env }).status === 0;
  return starts ? { executable: electron, env } : { executable: process.execPath, env: process.env };
}
