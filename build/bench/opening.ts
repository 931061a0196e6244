import { setTimeout as sleep } from 'node:timers/promises';
import type { ElectronApplication } from '@playwright/test';
import { READING_HOME_MS } from './first-open.ts';
import { cpuSeconds, now } from './measure.ts';
import { isLive, type OpenApp } from './window.ts';

/**
 * From the click on Home to a settled cluster and a prompt.
 * @param search is typed on Home, to find a task
 */
export async function timeOpening({ window: { page } }: OpenApp, id: string, search?: string): Promise<number> {
  await page.keyboard.press('ControlOrMeta+Shift+H');
  if (search) await page.getByRole('searchbox').fill(search);
  await page.locator(`.home [data-workspace="${id}"]`).focus();
  const startedAt = now();
  await page.keyboard.press('Enter');
  await page.waitForFunction((wanted) => document.querySelector('main')?.dataset['live'] === wanted, id);
  // A task may begin with the API server down, and then no node is drawn.
  await page.waitForFunction(isLive, search ? 0 : undefined);
  return now() - startedAt;
}

export type Cost = Record<'Ms' | 'ClusterCpuMs' | 'WindowCpuMs', number>;

/** Rests on the chapter's row, as a reader of Home does, and opens it. */
export async function costOfOpening(app: ElectronApplication, id: string): Promise<Cost> {
  const page = await app.firstWindow();
  await page.keyboard.press('ControlOrMeta+Shift+H');
  await page.locator(`.home [data-workspace="${id}"]`).focus();
  await sleep(READING_HOME_MS);
  const processes = await app.evaluate((electron) => electron.app.getAppMetrics());
  const cpuMs = (wanted: string) =>
    1_000 * cpuSeconds(processes.find(({ name, type }) => (name ?? type) === wanted)!.pid);
  const before = { at: now(), cluster: cpuMs('Orrery cluster'), window: cpuMs('Tab') };
  await page.keyboard.press('Enter');
  await page.waitForFunction((wanted) => document.querySelector('main')?.dataset['live'] === wanted, id);
  await page.waitForFunction(isLive);
  return {
    Ms: now() - before.at,
    ClusterCpuMs: cpuMs('Orrery cluster') - before.cluster,
    WindowCpuMs: cpuMs('Tab') - before.window,
  };
}
