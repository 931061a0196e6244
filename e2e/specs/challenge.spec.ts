import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test(
  'a stage fails at its moment in the replay, then passes, and a restart does not run the program',
  { tag: '@landing' },
  async ({ orrery }) => {
    let { window } = await orrery.start({}, 'build-scheduler');
    const { page } = window;
    const pane = page.getByRole('article', { name: 'Challenge' });
    const press = (name: string): Promise<void> => pane.getByRole('button', { name, exact: true }).click();

    await test.step('a program that ends does not pass', async () => {
      await press('Open scheduler.js');
      await expect(page.locator('.cm-content')).toBeFocused();
      await page.keyboard.insertText('process.exit(3);');
      await press('Check');
      await expect(pane.getByRole('status')).toContainText('Your program exited with code 3', { timeout: 60_000 });
      await expect(page.getByRole('button', { name: 'Next hop' })).toBeVisible();
      expect(await accessibilityProblems(page, 'article')).toEqual([]);
    });

    await test.step('the solution passes, in the place of the scheduler', async () => {
      await press('Solution');
      await press('Put it into scheduler.js');
      await expect(page.locator('.cm-content')).toContainText('createNamespacedPodBinding');
      await press('Check');
      await expect(pane.getByRole('status')).toContainText('Passed.', { timeout: 60_000 });
      await expect(window.part('your program, scheduler.js, running')).toBeVisible();
      await expect(window.part('your program')).toContainText('kube-scheduler');
    });

    await test.step('the next stage keeps the learner’s function, once its name is no longer in the way', async () => {
      const file = path.join(orrery.data, 'workspaces/build-scheduler/scheduler.js');
      const own = `function amount() {}\n${readFileSync(file, 'utf8')}`;
      writeFileSync(file, own);
      await press('Next stage');
      const changes = pane.getByRole('region', { name: 'Changes to make' });
      await expect(changes).toContainText('function fits');
      expect(readFileSync(file, 'utf8')).toBe(own);
      writeFileSync(file, own.replace('amount', 'mine'));
      await press('Add the starter');
      await expect(changes).toBeHidden();
      expect(readFileSync(file, 'utf8')).toMatch(/^function mine[^]*function fits/);
    });

    await test.step('after a restart nothing binds Pods', async () => {
      await orrery.stop();
      ({ window } = await orrery.start({}, 'build-scheduler'));
      await window.terminal.type('clear; kubectl run later --image=nginx:1.27 && lab why pod/later');
      await window.terminal.shows('kube-scheduler is stopped');
      await expect(window.page.getByRole('button', { name: 'Run', exact: true })).toBeEnabled();
    });
  },
);
