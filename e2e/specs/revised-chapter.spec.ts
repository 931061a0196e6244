import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { Learner } from '../pages/learner.ts';

const RELEASED_STEPS = ['address', 'read-rules', 'stop-one', 'late', 'around-it', 'rules-again', 'sticky'];

test('a finished chapter stays finished, offers its new steps and links to a primer', async ({ orrery }, info) => {
  const steps = Object.fromEntries(RELEASED_STEPS.map((id) => [id, { state: 'done' }]));
  const progress = { version: 1, chapters: { 'packet-rules': { steps } } };
  writeFileSync(path.join(orrery.data, 'progress.json'), JSON.stringify(progress));
  const { window } = await orrery.startAtHome();
  const { page } = window;
  const learner = new Learner(window);
  const row = page.locator('[data-workspace="packet-rules"]');
  await expect(row).toContainText('Complete, 2 new steps');
  await row.click();
  await window.isOpen('packet-rules');
  await learner.press('Continue as it is');
  await expect(learner.chapter).toContainText('Chapter complete');

  await learner.press('Go to new step 1');
  await page.screenshot({ path: info.outputPath('new-step.png') });
  await learner.press('Try this step', learner.step('pod-to-pod'));
  await learner.isAt('pod-to-pod');
  // The command waits for the step's set-up, whose end leaves the focus in the terminal.
  await learner.run('kubectl get pod server -o name', 'pod/server');
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await learner.answer('pod-to-pod', 'worker-2');
  await expect(learner.chapter.getByRole('button', { name: 'Go to new step 2' })).toBeAttached();

  await learner.chapter.getByRole('link', { name: 'addresses' }).click();
  await expect(page.getByRole('heading', { name: 'Addresses and ports' })).toBeVisible();
  await page.screenshot({ path: info.outputPath('primer.png') });
});
