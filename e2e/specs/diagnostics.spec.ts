import { expect } from '@playwright/test';
import { test } from '../fixtures/app.ts';

test('Copy diagnostics holds the failures of every process, without secrets', async ({ orrery }) => {
  const { app } = await orrery.start();
  const page = await app.firstWindow();
  orrery.allowErrors(/in the window/, /in main/, /Orrery cluster ended/);
  await page.evaluate(() => void setTimeout(() => void Promise.reject(new Error('in the window, token=abc123'))));
  await app.evaluate(({ app }) => {
    void Promise.reject(new Error('in main'));
    const cluster = app.getAppMetrics().find(({ name }) => name === 'Orrery cluster');
    process.kill(cluster!.pid, 'SIGKILL');
  });
  const diagnostics = () =>
    app.evaluate(({ Menu, clipboard }) => {
      Menu.getApplicationMenu()!.getMenuItemById('copy-diagnostics')!.click();
      return clipboard.readText();
    });
  await expect.poll(diagnostics).toContain('Orrery cluster ended');
  await expect.poll(diagnostics).toContain('in the window, token=[redacted]');
  expect(await diagnostics()).toContain('Unhandled rejection: Error: in main');
});

test('a report names the step, its checks and the last commands, without output or secrets', async ({
  orrery,
}, testInfo) => {
  const { app, window } = await orrery.start({}, 'path-of-apply');
  await window.terminal.type('kubectl create secret generic db --from-literal=pin=hunter2');
  await window.terminal.shows(/secret\/db created[^]*\$$/);
  await window.terminal.type('kubectl get pod hunter2');
  await window.terminal.shows(/NotFound[^]*\$$/);
  await window.command('Report a problem');
  const dialog = window.page.getByRole('dialog', { name: 'Report a problem' });
  const text = dialog.getByRole('textbox');
  await expect(text).toHaveValue(/Step 1: apply[^]*Pod web is running[^]*get pod \[redacted\] +# exit code 1/);
  await expect(text).not.toHaveValue(/hunter2|NotFound/);
  await window.page.screenshot({ path: testInfo.outputPath('report.png') });
  await text.fill('In my own words');
  await dialog.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => app.evaluate(({ clipboard }) => clipboard.readText())).toBe('In my own words');
});
