#!/usr/bin/env node
// Orrery: a learning lab for Kubernetes
//
//   orrery [--open ID]   open the app, optionally on a chapter or `playground`
//   orrery cluster …     run the simulated cluster without a window (see orrery cluster --help)
//   orrery lab …         run `lab` against the Orrery cluster that KUBECONFIG names
//   orrery challenge …   check your own controller against a challenge (see orrery challenge --help)
//   orrery doctor        check this machine; with --self-test, try the app itself on temporary data
//   orrery --version
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { helpOf } from './arguments.mjs';
import { bootstrap, ensureApp, ensureProcesses } from './bootstrap.mjs';
import { fail } from './fail.mjs';
import { manifest } from './manifest.mjs';
import { selfTestApp } from './open-app.mjs';
import { cache, isCheckout, root } from './paths.mjs';
import { ensureProgram } from './setup/programs.mjs';

/** Runs a script in this process, without the subcommand among its arguments. @param {string} file */
async function become(file) {
  process.argv.splice(2, 1);
  await import(pathToFileURL(path.join(root, file)).href);
}

/** Printing the help or a starter needs no kubectl. @param {string[]} args those of `orrery challenge` */
const mayRunProgram = (args) =>
  args.includes('--') || (args.length > 1 && !args.some((word) => ['--help', '--starter'].includes(word)));

/** @param {string | undefined} command */
async function main(command) {
  switch (command) {
    case 'help':
    case '--help':
    case '-h':
      return console.log(helpOf(import.meta.url));
    case '--version':
    case '-v':
      return console.log(manifest.version);
    case 'cluster':
      process.env['ORRERY_CLUSTER_COMMAND'] = 'orrery cluster';
      return become('build/scripts/cluster.mjs');
    case 'lab':
      await bootstrap({ withTools: false });
      await ensureProcesses();
      process.env['ORRERY_TOOLS'] ??= path.join(cache, 'tools');
      return become('out/hosts/lab.mjs');
    case 'challenge':
      await bootstrap({ withTools: false });
      await ensureProcesses();
      if (mayRunProgram(process.argv.slice(3))) await ensureProgram('kubectl');
      process.env['ORRERY_TOOLS'] = path.join(cache, 'tools');
      process.env['ORRERY_LABS'] = path.join(root, 'labs');
      return become('out/hosts/challenge.cjs');
    case 'doctor': {
      const flags = process.argv.slice(3);
      if (flags.includes('--help')) return console.log(helpOf(import.meta.url));
      const unknown = flags.find((flag) => flag !== '--self-test' && flag !== '--no-sandbox');
      if (unknown) throw new Error(`unknown argument "${unknown}". Use: orrery doctor [--self-test]`);
      if (flags.includes('--self-test')) {
        await bootstrap({ withTools: true });
        await ensureApp();
        return selfTestApp(flags.filter((flag) => flag !== '--self-test'));
      }
      await bootstrap({ withTools: false });
      const { doctor } = await import('./doctor.mjs');
      process.exitCode = (await doctor()) ? 0 : 1;
      return;
    }
    default:
      if (command && !command.startsWith('--'))
        throw new Error(`unknown command "${command}"\n${helpOf(import.meta.url)}`);
      await import('./start.mjs');
  }
}

if (!isCheckout) process.env['ORRERY_COMPILED'] ??= path.join(cache, 'compiled');
await main(process.argv[2]).catch(fail);
