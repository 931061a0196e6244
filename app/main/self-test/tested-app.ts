// The main process's part in an app that the self-test has started.
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { App, BrowserWindow } from 'electron';
import {
  SELF_TEST_FILE,
  SELF_TEST_REPORT,
  SELF_TEST_RUNS,
  type SelfTestEvent,
  type SelfTestLine,
  type SelfTestRun,
} from '../../contracts/ipc/self-test.ts';

/** Call it before the hosts start. @returns undefined for a learner's data folder */
export function beginSelfTest(app: App): SelfTestRun | undefined {
  const data = app.getPath('userData');
  const file = path.join(data, SELF_TEST_FILE);
  const written = existsSync(file) && readFileSync(file, 'utf8');
  const run = SELF_TEST_RUNS.find((name) => name === written);
  if (!run) return undefined;
  // Left by an interrupted test, it would turn the next start into one too.
  rmSync(file);
  // Neither file exists, so the app finds none of the learner's clusters.
  process.env['KUBECONFIG'] = path.join(data, 'no-contexts');
  process.env['DOCKER_HOST'] = `unix://${path.join(data, 'no-docker.sock')}`;
  append(app, { type: 'started', pid: process.pid });
  app.on('quit', () => append(app, { type: 'quit' }));
  return run;
}

export async function reportSelfTest(app: App, event: SelfTestEvent, window: BrowserWindow): Promise<void> {
  // A page also runs in a window that never appears.
  if (!window.isVisible() && !window.isMinimized()) await once(window, 'show');
  // Another window may cover this one.
  window.webContents.setBackgroundThrottling(false);
  append(app, event);
}

function append(app: App, line: SelfTestLine): void {
  appendFileSync(path.join(app.getPath('userData'), SELF_TEST_REPORT), `${JSON.stringify(line)}\n`);
}
