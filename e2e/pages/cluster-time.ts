import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { TimeView } from '../../app/contracts/ipc/index.ts';

const STRIDE_MS = 1_000;
/** Between strides, the window draws and kubectl acts. */
const REST_MS = 150;
/** Without a limit, a busy machine would age the cluster by minutes. */
const MAX_STRIDES = 30;

interface TimeBridge {
  request(channel: 'time:state' | 'time:skip', payload?: object): Promise<{ value?: TimeView }>;
}

/** Runs in the page. A paused clock stays where it is, and a real cluster or a mock exam refuses. */
async function skip(ms: number): Promise<void> {
  const { orrery } = globalThis as unknown as { orrery: TimeBridge };
  const { value: time } = await orrery.request('time:state');
  if (time && !time.paused) await orrery.request('time:skip', { until: time.now + ms });
}

/** Moves the cluster's clock on while `outcome` is pending. Its speed stays, because the window would show another. */
export async function skipTimeUntil(page: Page, outcome: Promise<unknown>): Promise<void> {
  const hasEnded = Promise.allSettled([outcome]).then(() => true);
  for (let stride = 0; stride < MAX_STRIDES; stride++) {
    if (await Promise.race([hasEnded, sleep(REST_MS, false)])) break;
    await page.evaluate(skip, STRIDE_MS);
  }
  await outcome;
}
