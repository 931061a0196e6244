import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';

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

test('the keyboard and the announcer follow the work, also zoomed', { tag: '@landing' }, async ({ orrery }, info) => {
  const { app, window } = await orrery.start({}, 'first-app');
  const { page } = window;
  const layout = new Layout(app, page);
  const prompt = page.locator('.xterm-helper-textarea');
  const announcer = page.locator('[data-announcer]');

  await test.step('one key leads to the step and back', async () => {
    await window.terminal.isReady();
    await expect(announcer).toContainText(/^\s*Your first app\. Step 1 of 7.*Start the web server nginx/);
    await expect(window.step(1).getByRole('heading')).toContainText('Start a web server');
    await expect(window.step(1)).toContainText('to this step and back');
    await page.keyboard.press('ControlOrMeta+Shift+X');
    await expect(window.step(1).getByRole('button', { name: /^kubectl create/ })).toBeFocused();
    await page.keyboard.press('ControlOrMeta+Shift+X');
    await expect(prompt).toBeFocused();
    await window.terminal.type('kubectl create deployment hello --image=nginx:1.27');
    await window.settle(
      expect(announcer).toContainText(/Pod hello.*Step 1 is done\. Step 2 of 7/, { timeout: 60_000 }),
    );
    await page.keyboard.press('F6');
    await expect(window.step(2).getByRole('button', { name: /^kubectl expose/ })).toBeFocused();
  });

  await test.step('the inspector gives the focus back to the map', async () => {
    for (const key of ['F6', 'End', 'Enter', 'Shift+F6']) await page.keyboard.press(key);
    await expect(page.locator('.pane-content.details')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('application').locator('.view-item:focus')).toBeVisible();
  });

  await test.step('at 200 %, no control is covered and no sentence is cut off', async () => {
    await window.showAllControls();
    await window.terminal.type(
      'kubectl expose deployment hello --port=8080 && lab traffic start http://hello.default:8080',
    );
    await window.terminal.type('lab component stop kube-scheduler');
    const warning = window.status.getByText('Stopped: kube-scheduler');
    const sentence = page.getByRole('region', { name: 'Replay' }).locator('.sentence');
    await expect(warning).toBeVisible();
    await window.settle(expect(sentence).toContainText('failed'));
    for (const state of ['all-panes', 'map-alone']) {
      await layout.resize('double');
      await layout.capture(info.outputPath(`${state}.png`));
      expect.soft(await layout.problems('.viewport'), state).toEqual([]);
      for (const text of [warning, sentence])
        expect(
          await text.evaluate((box) => box.scrollWidth - box.clientWidth + box.scrollHeight - box.clientHeight),
        ).toBeLessThan(3);
      await page.keyboard.press('F9');
    }
    await layout.resize('720');
  });

  await test.step('forced colours mark what is chosen', async () => {
    await page.emulateMedia({ forcedColors: 'active' });
    await expect(page.getByRole('button', { name: 'Map', exact: true })).toHaveCSS('outline-style', 'solid');
    await expect(page.getByRole('button', { name: 'Terminal', exact: true })).toHaveCSS('outline-style', 'none');
    await window.part('Node worker-1').press('a');
    await page.keyboard.press('ArrowDown');
    await expect(page.locator('[role=menuitem][data-highlighted]')).toHaveCSS('outline-style', 'solid');
    await layout.capture(info.outputPath('forced-colours.png'));
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();
    await page.getByRole('button', { name: 'Commands' }).click();
    await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toHaveCSS('outline-style', 'solid');
  });
});
