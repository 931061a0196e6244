#!/usr/bin/env node
// npm start [-- --open ID]
//
// Sets up what is missing, builds, and opens the app. Without a display: the simulated cluster alone.
import path from 'node:path';
import { tellHelp } from './arguments.mjs';
import { bootstrap, ensureApp } from './bootstrap.mjs';
import { fail } from './fail.mjs';
import { openApp } from './open-app.mjs';
import { tools } from './paths.mjs';
import { macosProblem } from './setup/macos-version.mjs';
import { ensureToolsToStart } from './setup/programs.mjs';
import { hasDisplay } from './setup/system.mjs';

tellHelp(import.meta.url);
const problem = macosProblem();
if (problem) fail(new Error(problem));
await bootstrap({ withTools: false }).catch(fail);
await ensureToolsToStart().catch(fail);
if (!hasDisplay()) {
  process.stderr.write(
    'There is no display here, so the simulated cluster starts without the window. Ctrl+C stops it.\n',
  );
  process.stderr.write(
    `From another terminal: export KUBECONFIG=<the path below>; ${path.join(tools, 'kubectl')} get nodes\n`,
  );
  await import('./cluster.mjs');
} else {
  await ensureApp().catch(fail);
  await openApp(process.argv.slice(2)).catch(fail);
}
