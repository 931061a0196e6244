import { expect, test } from '../fixtures/app.ts';

type Handler = (event: unknown, channel: string, payload: unknown) => Promise<unknown>;

/** Runs in the app. The window learns that a cluster is ready only when the test says so. */
function holdClusterStarts({ ipcMain }: typeof Electron.CrossProcessExports): void {
  const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
  const handle = handlers.get('request')!;
  handlers.set('request', async (event, channel, payload) => {
    const answer = handle(event, channel, payload);
    if (['workspace:open', 'cluster:reset'].includes(channel))
      await new Promise((resolve) => ipcMain.once('cluster-ready', resolve));
    return answer;
  });
}

/** Runs in the app. An opening begins only when the test says so, and until then the former screen stays. */
function holdOpenings({ ipcMain }: typeof Electron.CrossProcessExports): void {
  const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
  const handle = handlers.get('request')!;
  handlers.set('request', async (event, channel, payload) => {
    if (channel === 'workspace:open') await new Promise((resolve) => ipcMain.once('may-open', resolve));
    return handle(event, channel, payload);
  });
}

test('a line that begins before the chosen workspace appears reaches its terminal whole', async ({ orrery }) => {
  const { app, window } = await orrery.startAtHome();
  const { page, terminal } = window;
  await app.evaluate(holdOpenings);
  const ways = [
    ['first-app', () => page.locator('[data-workspace="first-app"]').click()],
    ['two-halves', () => window.choose('two-halves')],
    ['first-app', () => terminal.type('lab open first-app')],
  ] as const;
  for (const [index, [id, open]] of ways.entries()) {
    await open();
    await expect.poll(() => app.evaluate(({ ipcMain }) => ipcMain.listenerCount('may-open'))).toBe(1);
    await page.keyboard.type('echo whole');
    await app.evaluate(({ ipcMain }) => ipcMain.emit('may-open'));
    await page.keyboard.type(`-${index}\n`);
    await window.isOpen(id);
    await terminal.shows(new RegExp(`^whole-${index}$`, 'm'));
  }
});

test('what is typed while a cluster starts reaches the terminal whole and in order', async ({ orrery }, info) => {
  const { app, window } = await orrery.startAtHome();
  const { page, terminal } = window;
  const field = page.getByRole('textbox', { name: 'Type ahead' });
  const release = () => expect.poll(() => app.evaluate(({ ipcMain }) => ipcMain.emit('cluster-ready'))).toBe(true);
  await app.evaluate(holdClusterStarts);

  await page.locator('[data-workspace="two-halves"]').click();
  await expect(page.getByRole('article', { name: 'Chapter' })).toBeVisible();
  await page.keyboard.type('lab shell worker-1\necho on-$(hostname)\necho ha');
  await expect(field).toHaveValue(/^lab shell/);
  await page.screenshot({ path: info.outputPath('type-ahead.png') });
  await release();
  await page.keyboard.type('lves\n');
  await terminal.shows(/on-worker-1\n[\s\S]*^halves$/m);
  await terminal.type('exit');
  await terminal.isReady();

  await window.command('Reset chapter');
  await page.getByRole('dialog').getByRole('button', { name: 'Reset chapter' }).click();
  await field.click();
  await page.keyboard.type('echo cancelled\n');
  await page.keyboard.press('Control+c');
  await page.keyboard.type('echo sum-$((1+');
  await release();
  await page.keyboard.type('2))\n');
  await terminal.shows(/^sum-3$/m);
  expect(await terminal.text()).not.toContain('cancelled');
});
