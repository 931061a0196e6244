// The subcommands of `orrery`, when that is the executable of an installed app.
import { spawnSync } from 'node:child_process';
import path from 'node:path';

const OF_THE_NPM_PACKAGE = ['cluster', 'lab', 'doctor'];

interface Folders {
  readonly root: string;
  readonly resources: string;
  readonly data: string;
}

/**
 * Blocks, so that it is over before Electron looks for a display.
 *
 * @returns the exit code; undefined if the arguments name no subcommand
 */
export function runSubcommand(args: readonly string[], { root, resources, data }: Folders): number | undefined {
  // Root needs that switch, and an AppImage may add it.
  const [name = '', ...rest] = args[0] === '--no-sandbox' ? args.slice(1) : args;
  if (name === 'doctor' && rest.includes('--self-test')) {
    const switches = args.filter((argument) => argument === '--no-sandbox');
    return runScript(path.join(root, 'out/hosts/self-test.mjs'), [process.execPath, ...switches]);
  }
  if (OF_THE_NPM_PACKAGE.includes(name)) {
    console.error(`orrery ${name} is not part of the desktop app. Install Orrery's npm package: see docs/install.md.`);
    if (name === 'doctor') console.error('To test this app, run orrery doctor --self-test.');
    return 2;
  }
  if (name !== 'challenge') return undefined;
  return runScript(path.join(root, 'out/hosts/challenge.cjs'), rest, {
    ORRERY_LABS: path.join(root, 'labs'),
    ORRERY_TOOLS: path.join(resources, 'tools'),
    ORRERY_COMPILED: path.join(data, 'compiled'),
  });
}

function runScript(file: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}): number {
  const env = { ...process.env, ...variables, ELECTRON_RUN_AS_NODE: '1' };
  return spawnSync(process.execPath, [file, ...args], { stdio: 'inherit', env }).status ?? 1;
}
