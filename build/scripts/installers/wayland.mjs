import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const SOCKET = 'wayland-test';
const POLL_MS = 100;

/**
 * Runs `body` with a Weston that needs no screen, and without an X server to fall back on.
 * @template T @param {(environment: NodeJS.ProcessEnv) => Promise<T>} body
 */
export async function withWayland(body) {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-wayland-'));
  const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_SESSION_TYPE: 'wayland', DISPLAY: undefined };
  const screen = ['--backend=headless-backend.so', '--use-pixman', '--width=1366', '--height=768', '--idle-time=0'];
  const weston = spawn('weston', [...screen, `--socket=${SOCKET}`], { env, stdio: 'ignore' });
  try {
    await once(weston, 'spawn');
    while (!existsSync(path.join(folder, SOCKET))) {
      const ending = weston.signalCode ?? weston.exitCode;
      if (ending !== null) throw new Error(`weston ended with ${ending}.`);
      await delay(POLL_MS);
    }
    // Only the fallback Electron needs the hint.
    return await body({ ...env, WAYLAND_DISPLAY: SOCKET, ELECTRON_OZONE_PLATFORM_HINT: 'auto' });
  } finally {
    weston.kill();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
