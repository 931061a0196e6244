import { spawn } from 'node:child_process';
import path from 'node:path';
import { ensureElectron, FALLBACK_DESCRIPTION } from './setup/electron.mjs';
import { root, tools } from './paths.mjs';
import { sandboxProblem } from './setup/sandbox.mjs';
import { ensureSystemLibraries } from './setup/system.mjs';
import { prepareWindowsSandbox } from './setup/windows-access.mjs';

/** Opens the built app, and exits when it does. @param {string[]} args */
export async function openApp(args) {
  const { executable, switches, env } = await electronCommand(args, { retryOfficial: true });
  handOver(executable, [root, ...switches], env);
}

/** Runs the self-test of the built app, and exits with its result. @param {string[]} args */
export async function selfTestApp(args) {
  const { executable, switches, env } = await electronCommand(args);
  handOver(process.execPath, [path.join(root, 'out/hosts/self-test.mjs'), executable, root, ...switches], env);
}

/** @param {string} command @param {string[]} args @param {NodeJS.ProcessEnv} env */
function handOver(command, args, env) {
  const app = spawn(command, args, { stdio: 'inherit', env });
  app.on('exit', (code) => process.exit(code ?? 1));
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.on(signal, () => app.kill(signal));
}

/** Sets Electron up, and says how to start it. @param {string[]} args */
export async function electronCommand(args, { retryOfficial = false } = {}) {
  await ensureSystemLibraries({ display: false });
  const { executable, fallback } = await ensureElectron({ retryOfficial });
  const isRoot = process.getuid?.() === 0;
  if (isRoot) console.error('Running as root, where Chromium has no sandbox. Use an ordinary account if you can.');
  const problem = isRoot || args.includes('--no-sandbox') ? undefined : sandboxProblem(executable);
  if (problem) throw new Error(problem);
  await prepareWindowsSandbox(executable);
  if (fallback && retryOfficial) console.error(`Until then, Orrery runs on ${FALLBACK_DESCRIPTION}.`);
  const env = {
    ...forElectron(process.env),
    ORRERY_TOOLS: tools,
    ORRERY_FETCH_KIND: JSON.stringify([process.execPath, path.join(root, 'build/scripts/setup/fetch-kind.mjs')]),
    ORRERY_FALLBACK_ELECTRON: fallback && retryOfficial ? '1' : undefined,
  };
  return { executable, switches: [...(isRoot ? ['--no-sandbox'] : []), ...args], env };
}

/** Without what would keep Electron from opening a window. @param {NodeJS.ProcessEnv} environment */
export function forElectron(environment) {
  return {
    ...environment,
    // Terminals of editors that are built on Electron may pass this on.
    ELECTRON_RUN_AS_NODE: undefined,
    // Electron refuses to start with some of these. The terminals get them back.
    NODE_OPTIONS: undefined,
    ORRERY_NODE_OPTIONS: environment['NODE_OPTIONS'],
  };
}
