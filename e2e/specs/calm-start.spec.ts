import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Learner } from '../pages/learner.ts';

const LAPTOP = { width: 1366, height: 768 };
const CONTROL = 'button, a[href], input, select, textarea, summary, [role=button], [role=tab], [tabindex="0"]';

/** Everything in view that can be pressed or typed into. The dividers between panes are not counted. */
function controlsInView(page: Page): Promise<string[]> {
  return page.locator(CONTROL).evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { top, bottom } = element.getBoundingClientRect();
        const isInView = element.checkVisibility({ visibilityProperty: true }) && bottom > 0 && top < innerHeight;
        return isInView && element.role !== 'separator';
      })
      .map((element) => element.ariaLabel ?? element.textContent.trim()),
  );
}

test('chapter 1 opens with at most 20 controls, and adds them as they are taught', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, 'first-app');
  const { page } = window;
  const learner = new Learner(window);
  const tabs = page.getByRole('tablist', { name: 'Views' }).getByRole('tab');
  const play = page.getByRole('button', { name: /^(Replay|Show live)$/ });
  const speed = page.getByRole('combobox', { name: 'Speed' });
  await page.setViewportSize(LAPTOP);
  await learner.isAt('deploy');
  await page.screenshot({ path: info.outputPath('start.png') });
  const controls = await controlsInView(page);
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(20);
  await expect(play).toBeHidden();
  await expect(window.part('Node worker-1')).toBeVisible();
  await expect(window.part('etcd')).toBeHidden();
  expect(await accessibilityProblems(page)).toEqual([]);

  await learner.run('kubectl create deployment hello --image=nginx:1.27', 'created');
  await learner.isAt('expose');
  await expect(play).toBeVisible();
  await expect(tabs).toHaveCount(0);
  await learner.run('kubectl expose deployment hello --port=80', 'exposed');
  await expect(tabs).toHaveText(['Cluster', 'Objects', 'Preview']);
  await page.screenshot({ path: info.outputPath('third-step.png') });

  await test.step('the palette has what is hidden, and what is used stays', async () => {
    await expect(speed).toBeHidden();
    await window.command('Pause or resume time');
    await page.getByRole('button', { name: 'Resume time' }).first().click();
    await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
    await window.command('Make the editor large');
    await window.isLedBy('Editor');
    await window.lead('Map');
    await expect(window.paneButton('Editor')).toBeVisible();
    await tabs.filter({ hasText: 'Cluster' }).click();
    await window.command('Show or hide the Components overlay');
    await expect(window.part('etcd')).toBeVisible();
  });

  await test.step('a playground has everything, and a restart keeps the chapter calm', async () => {
    await window.command('Playground');
    await window.isOpen('playground-1');
    await expect(speed).toBeVisible();
    await orrery.stop();
    const again = (await orrery.start({}, 'first-app')).window.page;
    await expect(again.getByRole('tab', { name: 'Objects' })).toBeVisible();
    await expect(again.getByRole('combobox', { name: 'Speed' })).toBeHidden();

    await again.keyboard.press('ControlOrMeta+,');
    await again.getByRole('switch', { name: 'Show all controls' }).click();
    await again.keyboard.press('Escape');
    await expect(again.getByRole('combobox', { name: 'Speed' })).toBeVisible();
  });
});

test('data of an earlier release keeps the full window', async ({ orrery }) => {
  execFileSync('tar', ['-xzf', 'app/workspaces/samples/v0.1.0-data.tar.gz', '-C', orrery.data]);
  const { window } = await orrery.start({}, 'first-app');
  const { page } = window;
  await expect(window.paneButton('Editor')).toBeVisible();
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+,');
  await expect(page.getByRole('switch', { name: 'Show all controls' })).toBeChecked();
});
