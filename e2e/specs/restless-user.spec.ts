// A learner who does not wait, on a slow computer. To walk further:
//   ORRERY_WALK_SEEDS=1,2,3 ORRERY_WALK_ACTS=500 npm run e2e -- restless-user
import { setTimeout as sleep } from 'node:timers/promises';
import type { ElectronApplication, Page } from '@playwright/test';
import { SeededRandom } from '../../app/base/clock/index.ts';
import { expect, test } from '../fixtures/app.ts';
import { RestlessUser } from '../pages/restless-user.ts';

const SEEDS = (process.env['ORRERY_WALK_SEEDS'] ?? '1').split(',').map(Number);
const ACTS = Number(process.env['ORRERY_WALK_ACTS'] ?? 250);
const STUCK = { timeout: 90_000 };
/** Work that should have been cancelled has this long to bring its screen back. */
const RELAPSE_MS = 2_000;
const WAITING = /^(Starting|Opening|Preparing|Setting up|Loading|Resetting).{0,50}…$/m;

/** Freezes the cluster host for moments, so that its answers come late and in order. */
async function slowHost(app: ElectronApplication) {
  const pid = await app.evaluate(
    ({ app: electron }) =>
      electron.getAppMetrics().find(({ name, serviceName }) => [name, serviceName].includes('Orrery cluster'))!.pid,
  );
  // If the host has ended, its notice and the log fail the test, and say why.
  const signal = (name: NodeJS.Signals): void => {
    try {
      process.kill(pid, name);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  };
  let thawing: NodeJS.Timeout | undefined;
  const thaw = (): void => {
    clearTimeout(thawing);
    thawing = undefined;
    signal('SIGCONT');
  };
  const freezeFor = (ms: number): void => {
    if (thawing || ms === 0) return;
    signal('SIGSTOP');
    thawing = setTimeout(thaw, ms);
  };
  return { freezeFor, thaw };
}

/** Collects warnings and errors as they appear, because the next screen dismisses them. */
async function watchNotices(page: Page): Promise<ReadonlySet<string>> {
  const seen = new Set<string>();
  await page.exposeFunction('reportNotice', (text: string) => void seen.add(text));
  await page.locator('.notices').evaluate((list) => {
    const { reportNotice } = globalThis as unknown as { reportNotice(text: string): void };
    new MutationObserver(() => {
      for (const notice of list.querySelectorAll('.warning, .error')) reportNotice(notice.textContent.trim());
    }).observe(list, { subtree: true, childList: true, characterData: true });
  });
  return seen;
}

for (const seed of SEEDS) {
  test(`a restless user gets the last screen that they chose, and no error (seed ${seed})`, async ({ orrery }) => {
    test.skip(process.platform === 'win32', 'Windows has no signal that freezes a process.');
    test.setTimeout(300_000 + ACTS * 10_000);
    const { app, window } = await orrery.startAtHome();
    const { page } = window;
    await window.showAllControls();
    const user = new RestlessUser(page, new SeededRandom(seed));
    await user.confine(app);
    const notices = await watchNotices(page);
    const host = await slowHost(app);

    async function hurried<T>(act: () => Promise<T>): Promise<T> {
      host.freezeFor(user.pick([0, 0, 300, 800, 1_500]));
      const result = await act();
      await sleep(user.pick([0, 0, 0, 100, 300, 800]));
      return result;
    }

    async function arrivesAt(selector: string | undefined): Promise<void> {
      host.thaw();
      if (selector) await expect(page.locator(selector), 'the last choice').toBeVisible(STUCK);
      await expect(page.locator('main'), 'a screen that waits').not.toHaveText(WAITING, {
        ...STUCK,
        useInnerText: true,
      });
      await sleep(RELAPSE_MS);
      if (selector) expect(await page.locator(selector).isVisible(), `${selector} is still shown`).toBe(true);
    }

    try {
      while (user.acts.length < ACTS) {
        for (let left = user.pick([0, 1, 1, 2]); left > 0; left--) {
          await hurried(() => user.choose());
          if (user.pick([true, false])) await hurried(() => user.fidget());
        }
        await arrivesAt((await hurried(() => user.choose())).selector);
        for (let left = user.pick([2, 5, 10]); left > 0; left--) await hurried(() => user.fidget());
        expect([...notices], 'warnings and errors in notices').toEqual([]);
        expect(orrery.loggedErrors(), 'errors in the log').toEqual([]);
      }
      await arrivesAt(undefined);
    } catch (error) {
      console.log(`The acts of seed ${seed}:\n${user.acts.join('\n')}`);
      throw error;
    } finally {
      host.thaw();
    }
  });
}
