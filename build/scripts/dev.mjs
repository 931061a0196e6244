#!/usr/bin/env node
// npm run dev [-- --open ID] [--port N] [--no-sandbox]
//
// Opens the app and shows each saved change in it. Its data is in .cache/dev/data, or in ORRERY_DATA.
// --port N  the first of five ports on 127.0.0.1 (default 9222): the debuggers of the window, the main process, the
//           cluster host and the pty host, then Vite
import { readArguments } from './arguments.mjs';
import { bootstrap, checkBundler, ensureRuntime } from './bootstrap.mjs';
import { withDisplay } from './display.mjs';
import { fail } from './fail.mjs';
import { electronCommand } from './open-app.mjs';
import { hasDisplay } from './setup/system.mjs';

const { values } = /** @type {{ values: { open?: string, port?: string, 'no-sandbox'?: boolean } }} */ (
  readArguments(import.meta.url, {
    options: { open: { type: 'string' }, port: { type: 'string' }, 'no-sandbox': { type: 'boolean' } },
  })
);

async function develop() {
  const first = Number(values.port ?? 9222);
  if (!Number.isInteger(first) || first < 1024 || first > 65_531)
    throw new Error('--port takes a number from 1024 to 65531.');
  const ports = { window: first, main: first + 1, cluster: first + 2, terminal: first + 3, vite: first + 4 };
  await bootstrap({ withTools: true });
  checkBundler();
  await ensureRuntime({ display: true });
  const command = await electronCommand(values['no-sandbox'] ? ['--no-sandbox'] : []);
  // A fresh clone has no packages until here.
  const { DevApp } = await import('./dev/dev-app.mjs');
  const { buildAndWatch } = await import('./dev/rebuild.mjs');
  const { startVite } = await import('./dev/vite-server.mjs');

  const vite = await startVite(ports.vite);
  const app = new DevApp(command, ports);
  await buildAndWatch(vite.watcher, app);
  console.log(
    `Debuggers on 127.0.0.1: window ${ports.window}, main ${ports.main}, cluster host ${ports.cluster}, pty host ${ports.terminal}`,
  );
  console.log(`Gallery: http://127.0.0.1:${ports.vite}/gallery/`);
  if (!hasDisplay()) console.log('There is no display, so the window opens on a virtual one.');
  // Vite's own handler would end this process before the app has saved.
  process.removeAllListeners('SIGTERM');
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => app.quit());
  process.exit(await withDisplay((/** @type {NodeJS.ProcessEnv} */ env) => app.run(values.open, env['DISPLAY'])));
}

await develop().catch(fail);
