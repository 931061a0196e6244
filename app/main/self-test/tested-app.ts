// The main process's part in an app that the self-test has started.
import { once } from 'node:events';
import { existsSync, readFileSync, writeSync } from 'node:fs';
import path from 'node:path';
import type { BrowserWindow } from 'electron';
import {
  SELF_TEST_FILE,
  SELF_TEST_PREFIX,
  SELF_TEST_RUNS,
  type SelfTestEvent,
  type SelfTestRun,
} from '../../contracts/ipc/self-test.ts';

/** Undefined for a learner's data folder. */
export function selfTestRunOf(data: string): SelfTestRun | undefined {
  const file = path.join(data, SELF_TEST_FILE);
  const written = existsSync(file) && readFileSync(file, 'utf8');
  return SELF_TEST_RUNS.find((run) => run === written);
}

export async function reportSelfTest(event: SelfTestEvent, window: BrowserWindow): Promise<void> {
  // A page also runs in a window that never appears.
  if (!window.isVisible() && !window.isMinimized()) await once(window, 'show');
  // Another window may cover this one.
  window.webContents.setBackgroundThrottling(false);
  writeSync(1, `\n${SELF_TEST_PREFIX}${JSON.stringify(event)}\n`);
}
