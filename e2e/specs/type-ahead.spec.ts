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
