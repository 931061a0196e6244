import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ElectronApplication, Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';

async function expectAccessible(page: Page, selector: string): Promise<void> {
  expect.soft(await accessibilityProblems(page, selector)).toEqual([]);
}

/** The system's file dialogs cannot be driven, so they answer with this path. */
function chooseInDialogs(app: ElectronApplication, chosen: string): Promise<void> {
  return app.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [filePath] });
  }, chosen);
}

test('work in a chapter survives a playground, an undone reset and a quit', { tag: '@landing' }, async ({ orrery }) => {
  const { app, window } = await orrery.startAtHome();
  const { page, terminal } = window;
  await expectAccessible(page, 'body');
  await expect(page.getByRole('button', { name: 'Start learning' })).toBeFocused();
  await window.choose('two-halves');
  await terminal.isReady();
  await terminal.type('kubectl create configmap mine && lab open playground');
  await window.isOpen('playground-1');
  await terminal.isReady();
  await terminal.type('kubectl get configmap mine');
  await terminal.shows('"mine" not found');
  await terminal.type('lab open two-halves');
  await window.isOpen('two-halves');
  await terminal.shows('configmap/mine created');

  for (const key of ['F6', 'F6', 'F6']) await page.keyboard.press(key);
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await page.getByRole('button', { name: 'Next chapter' }).last().scrollIntoViewIfNeeded();
  await window.command('Reset chapter');
  await page.getByRole('dialog').getByRole('button', { name: 'Reset chapter' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await window.notice('The chapter was reset').getByRole('button', { name: 'Undo' }).click();
  await window.isOpen('two-halves');
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.setSize(1100, 700));
  await orrery.stop();

  const again = await orrery.startAtHome({ warmsUp: true });
  expect(await again.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.getSize())).toEqual([
    1100, 700,
  ]);
  await expect(again.window.page.getByRole('button', { name: 'Continue' })).toBeFocused();
  await again.window.page.keyboard.press('Enter');
  await again.window.terminal.isReady();
  await again.window.terminal.type('kubectl get configmap mine -o name');
  await again.window.terminal.shows(/^configmap\/mine$/m);
});

test(
  'the dialogs are accessible, progress travels in a file, and a playground opens an own folder',
  { tag: '@landing' },
  async ({ orrery }) => {
    const { app, window } = await orrery.startAtHome();
    const { page } = window;
    for (const key of ['ControlOrMeta+Shift+P', 'ControlOrMeta+,', 'F1']) {
      await page.keyboard.press(key);
      await expectAccessible(page, '[role=dialog]');
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    }

    const file = path.join(orrery.data, 'from-my-laptop.json');
    await chooseInDialogs(app, file);
    writeFileSync(file, 'kind: Pod');
    await window.command('Import progress');
    await expect(window.notice('Progress could not be imported')).toBeVisible();
    const steps = { 'count-nodes': { state: 'done' }, 'find-etcd': { state: 'skipped' } };
    writeFileSync(file, JSON.stringify({ version: 1, chapters: { 'two-halves': { steps } } }));
    await window.command('Import progress');
    await expect(page.locator('[data-workspace=two-halves]')).toContainText(/1 of \d steps done, 1 skipped/);
    const exported = path.join(orrery.data, 'exported.json');
    await chooseInDialogs(app, exported);
    await window.command('Export progress');
    await expect(window.notice('Progress exported')).toBeVisible();
    expect(JSON.parse(readFileSync(exported, 'utf8'))).toMatchObject({ chapters: { 'two-halves': { steps } } });

    await chooseInDialogs(app, orrery.data);
    await window.command('New playground');
    await page.getByRole('radio', { name: 'Your own folder' }).check();
    await expectAccessible(page, '[role=dialog]');
    await page.getByRole('spinbutton', { name: 'Worker nodes' }).fill('3');
    await page.keyboard.press('Enter');
    await window.terminal.isReady();
    await window.terminal.type('ls from-*; kubectl get nodes -o name');
    await window.terminal.shows(/from-my-laptop.json[^]*node\/worker-3/);
    await window.command('Delete playground');
    await page.getByRole('button', { name: 'Delete playground' }).click();
    await expect(page.getByRole('button', { name: 'Open the playground' })).toBeVisible();
    expect(existsSync(file)).toBe(true);
  },
);

test('after the simulator fails twice, the cluster can start with containers held', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'playground');
  const { page } = window;
  orrery.allowErrors(/Orrery cluster ended/);
  const crash = (): Promise<boolean> =>
    app.evaluate((electron) =>
      process.kill(electron.app.getAppMetrics().find(({ name }) => name === 'Orrery cluster')!.pid, 'SIGKILL'),
    );
  await window.terminal.type('kubectl run loop --image=busybox -- sleep 1000');
  await window.terminal.shows('pod/loop created');
  await crash();
  await expect(window.notice('The cluster was restarted')).toBeVisible();
  await window.isOpen('playground-1');
  await crash();
  const startHeld = page.getByRole('button', { name: 'Start with containers held' });
  await expect(startHeld).toBeVisible();
  expect(await new Layout(app, page).inspect('recovery')).toEqual([]);
  await startHeld.click();
  await window.isOpen('playground-1');
  await window.terminal.isReady();
  await window.terminal.type('kubectl delete pod loop --now');
  await window.terminal.shows('"loop" deleted');
  await page.getByRole('button', { name: 'Release containers' }).click();
  await window.isOpen('playground-1');
  await expect(page.getByRole('region', { name: 'Containers are held' })).toBeHidden();
});
