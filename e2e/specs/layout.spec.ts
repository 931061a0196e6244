import { expect, test, type Running } from '../fixtures/app.ts';
import { Layout, type InspectOptions } from '../pages/layout.ts';
import { Learner } from '../pages/learner.ts';

// Pictures in both themes take several times as long as the checks.
test.slow(process.env['ORRERY_SCREENSHOTS'] !== undefined);

function drive({ app, window: { page } }: Running) {
  const layout = new Layout(app, page);
  return {
    layout,
    press: (name: string | RegExp) => page.getByRole('button', { name }).click(),
    // The diagram pans, so its content may lie outside its pane.
    expectFits: async (screen: string, options?: InspectOptions) =>
      expect.soft(await layout.inspect(screen, { ignore: '#stage-view', ...options })).toEqual([]),
  };
}

test('Home and the dialogs fit in every size, and broken styles are reported', async ({ orrery }) => {
  const running = await orrery.startAtHome();
  const { page } = running.window;
  const { layout, press, expectFits } = drive(running);
  await expect(page.getByRole('button', { name: /All \d+ tasks/ })).toBeVisible();
  await expectFits('home');

  const dialogs = {
    palette: /^Commands\b/,
    settings: /^Settings$/,
    help: /^Help$/,
    'new-playground': /^New playground/,
    tasks: /^All \d+ tasks/,
  };
  for (const [screen, button] of Object.entries(dialogs)) {
    await press(button);
    await expect(page.getByRole('dialog')).toBeVisible();
    await expectFits(screen);
    for (const tab of (await page.getByRole('dialog').getByRole('tab').all()).slice(1)) {
      await tab.click();
      await expectFits(`${screen}-${(await tab.innerText()).toLowerCase()}`);
    }
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }

  await layout.resize('zoom');
  await page.getByRole('searchbox').fill('probes');
  await expect(page.getByRole('button', { name: /Liveness, readiness/ })).toBeInViewport();

  await press(/^Pass the CKA$/);
  await page.getByRole('searchbox').clear();
  await press(/^CKA mock exam/);
  await expectFits('exam-briefing');

  const breakStyle = (selector: string, css: string) =>
    page.locator(selector).evaluate((element, text) => void (element.style.cssText = text), css);
  await breakStyle('h1', 'height: 10px; overflow: hidden');
  await breakStyle('button.palette', 'translate: 100vw');
  await breakStyle('[aria-label=Settings]', 'translate: -100%');
  expect(await layout.problems()).toEqual(
    expect.arrayContaining([
      '<h1> "CKA mock exam" is cut off',
      expect.stringMatching(/^<button> "Commands .+" is outside the window$/),
      '<button> "Help" is covered by <button> "Settings"',
    ]),
  );
});

test('a chapter, a task and an exam fit in every size', async ({ orrery }) => {
  const running = await orrery.start({}, 'first-app');
  const { window } = running;
  const { page } = window;
  const { layout, press, expectFits } = drive(running);
  await press(/^Hint 1/);
  await expect(page.getByRole('list', { name: 'Hints' })).toBeVisible();
  await expectFits('chapter');

  await test.step('the reading position survives a zoom', async () => {
    await window.step(4).evaluate((step) => {
      step.scrollIntoView();
      return new Promise(requestAnimationFrame);
    });
    await layout.resize('zoom');
    await expect(window.step(4)).toBeInViewport();
  });

  await test.step('a notice leaves room for a dialog, and stays dismissed on Home', async () => {
    await running.app.evaluate(({ BrowserWindow }) => {
      const notice = {
        id: 'workspace-reset',
        severity: 'info',
        title: 'Reset',
        message: 'A long message. '.repeat(20),
      };
      BrowserWindow.getAllWindows()[0]!.webContents.send('push', 'notice', notice);
    });
    await expect(window.notice('Reset')).toBeVisible();
    await window.command('New playground');
    await expect(page.getByRole('button', { name: 'Create playground' })).toBeVisible();
    await expectFits('dialog-with-notice');
    await press('Cancel');
    await press(/^Home$/);
    await expect(window.notice('Reset')).toBeHidden();
  });

  await press(/^All \d+ tasks/);
  await page.getByRole('dialog').locator('[data-workspace=service-no-answer]').click();
  await window.isOpen('service-no-answer');
  await press('Check my work');
  await expect(page.getByRole('region', { name: 'Result' })).toBeVisible();
  await expectFits('task');

  await window.command('CKA mock exam');
  await press('Start the exam');
  await window.isOpen('exam-1-task-1');
  // The statement is drawn at random.
  expect.soft(await layout.inspect('exam', { ignore: '[aria-label=Task]' })).toEqual([]);
});

test('a playground and its tools fit in every size', async ({ orrery }) => {
  const running = await orrery.start({}, 'playground');
  const { window } = running;
  const { page, terminal } = window;
  const { press, expectFits } = drive(running);
  const showTab = (name: string) => page.getByRole('tab', { name }).click();
  await expectFits('playground');

  await terminal.type(
    'k create deploy shop --image=nginx:1.27 -r 2 --port=80 -o yaml >shop.yaml; k expose deploy shop',
  );
  await window.settle(expect(window.part('Deployment shop')).toHaveAccessibleName(/wants 2, has 2$/));
  await press(/^Journey$/);
  await press(/^Next hop$/);
  await expectFits('journey');
  await press(/^Show live$/);
  await press(/^Journey$/);
  await showTab('Objects');
  await page.getByRole('button', { name: /^Deployment shop/ }).click();
  await expectFits('objects-with-inspector');
  await page.keyboard.press('Escape');

  await showTab('Preview');
  await expect(page.getByText(/HTTP 200 from Pod shop-/)).toBeVisible();
  await expectFits('preview', { ignore: undefined });
  await terminal.type('lab edit shop.yaml');
  await expect(page.getByRole('textbox', { name: 'Text of shop.yaml' })).toBeFocused();
  await page.keyboard.insertText('replica: 3\n');
  await expect(page.getByRole('button', { name: /Unknown field "replica"/ })).toBeVisible();
  await window.command('Split terminal');
  await window.command('Find in terminal');
  // The view beside the editor can be dragged.
  await expectFits('editor-and-terminals', { ignore: '.viewport' });

  await press(/^Choose a cluster/);
  await expectFits('cluster-chooser');
  await page.keyboard.press('Escape');
  await window.command('Reset playground');
  await expectFits('reset');
  await press('Cancel');
  await press(/^Home$/);
  await expectFits('home-continue');
});

test('an ordering question and the end of a chapter fit in every size', async ({ orrery }) => {
  const running = await orrery.start();
  const learner = new Learner(running.window);
  const { expectFits } = drive(running);
  await learner.answer('count-nodes', '3');
  await learner.answer('find-etcd', 'control-plane');
  await learner.answer('read-a-log', 'iptables');
  await learner.answer('find-the-kubelet', 'active (running)');
  await learner.isAt('name-the-parts');
  const order = learner.step('name-the-parts').getByRole('list', { name: 'Order' });
  await expectFits('ordering', { prepare: () => order.scrollIntoViewIfNeeded() });
  const next = learner.page.getByRole('button', { name: 'Next chapter' }).last();
  await expectFits('chapter-end', { prepare: () => next.scrollIntoViewIfNeeded() });
});
