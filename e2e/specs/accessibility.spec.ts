import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test.use({ hasScreenReader: true });

test('nothing that axe can find, in either theme: chapter, diagram, list, inspector', async ({ orrery }, testInfo) => {
  const { window } = await orrery.start();
  const { page } = window;
  await window.part('etcd').click();
  await expect(page.getByRole('complementary')).toContainText('etcd');
  const look = async (name: string): Promise<void> => {
    for (const theme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme: theme });
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      await page.screenshot({ path: testInfo.outputPath(`${name}-${theme}.png`) });
      expect(await accessibilityProblems(page), `${name}, ${theme}`).toEqual([]);
    }
  };
  await look('picture');
  await page.getByRole('button', { name: 'Show as a list' }).click();
  await look('list');
});

test('with the keyboard alone: choose a part, switch it off and on, fill the window with a pane', async ({
  orrery,
}) => {
  const { window } = await orrery.start();
  const { page } = window;
  await window.part('kube-scheduler').focus();
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector: kube-scheduler' });
  await expect(inspector).toBeVisible();
  const actions = inspector.getByRole('button', { name: /^Actions/ });
  await actions.press('Space');
  await window.runAction('Stop');
  await expect(window.status).toContainText('Stopped: kube-scheduler');
  await actions.press('Space');
  await window.runAction('Start');
  await expect(window.status).toContainText('Cluster is up');
  await actions.press('Escape');
  await expect(inspector).toBeHidden();
  await page.keyboard.press('F9');
  await expect(page.getByRole('article', { name: 'Chapter' })).toBeHidden();
  await page.keyboard.press('F9');
  await expect(page.getByRole('article', { name: 'Chapter' })).toBeVisible();
  // From within the terminal too, and the shell hears nothing of it.
  await window.terminal.type('echo one');
  await page.keyboard.press('F10');
  await expect(page.getByRole('article', { name: 'Chapter' })).toBeHidden();
  await page.keyboard.press('F10');
  await window.terminal.type('echo two');
  await expect(
    page
      .locator('.xterm-accessibility-tree')
      .getByRole('listitem')
      .getByText(/^two\s*$/),
  ).toBeAttached();
});
