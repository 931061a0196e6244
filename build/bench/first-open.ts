// The first workspace after a start, when none of the simulator's code has run yet.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from '../../e2e/fixtures/app.ts';
import { now } from './measure.ts';
import { isLive } from './window.ts';

export const READING_HOME_MS = 2_500;

async function timeMainButton(data: string): Promise<number> {
  const app = await launch(data, {}, false);
  try {
    const page = await app.firstWindow();
    await page.locator('button.primary').first().focus();
    await sleep(READING_HOME_MS);
    const startedAt = now();
    await page.keyboard.press('Enter');
    await page.waitForFunction(isLive);
    return now() - startedAt;
  } finally {
    await app.close();
  }
}

/** Begins the course on an empty data folder, quits, and continues it. */
export async function timeFirstOpenings(): Promise<{ beginMs: number; continueMs: number }> {
  const data = mkdtempSync(path.join(tmpdir(), 'orrery-bench-'));
  try {
    return { beginMs: await timeMainButton(data), continueMs: await timeMainButton(data) };
  } finally {
    rmSync(data, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}
