import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Learner } from '../pages/learner.ts';

const CHAPTER = 'a-service-is-a-query';

test('an erring learner keeps their place in a chapter', async ({ orrery }, info) => {
  const { window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  await page.setViewportSize({ width: 1280, height: 720 });
  const pane = page.getByRole('article', { name: 'Chapter' });
  const scrollTop = () => pane.locator('.scroller').evaluate((element) => element.scrollTop);
  const press = (step: number, name: string) => window.step(step).getByRole('button', { name }).click();
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const answer = async (step: number, text: string): Promise<void> => {
    await window.step(step).getByRole('textbox').fill(text);
    await page.keyboard.press('Enter');
  };

  await expect(pane.getByText('Your turn')).toHaveCount(1);
  await pane.locator('[data-term="EndpointSlice"]').first().hover();
  await expect(page.getByRole('tooltip')).toContainText('behind a Service');
  await picture('start');
  await page.evaluate(() => dispatchEvent(new Event('resize')));
  await expect(page.getByRole('tooltip')).toHaveCount(0);
  await answer(1, 'shop');
  await expect(window.step(1)).toContainText('Not quite. That is the value of app');
  await picture('wrong');
  await answer(1, 'tier=front');
  await expect(window.step(1)).toContainText('Done');
  await expect(window.step(1)).toBeFocused();
  await answer(2, 'unset');
  await expect(window.step(3)).toContainText('Your turn');

  await test.step('hints and checks explain on request, and do not scroll', async () => {
    await pane.getByRole('button', { name: 'Go to step 3' }).click();
    await expect(window.step(3)).not.toContainText('shopp');
    const before = await scrollTop();
    await press(3, 'Check now');
    await expect(window.step(3)).toContainText('app=shopp');
    await press(3, 'Hint 1 of 2');
    await press(3, 'kubectl describe service shop');
    await window.terminal.shows('kubectl describe service shop');
    await page.keyboard.press('Control+U');
    expect(before).toBeGreaterThan(0);
    expect(await scrollTop()).toBe(before);
  });

  await test.step('a shortcut says why it fails, and Reset step takes it back', async () => {
    await window.terminal.type('kubectl label pods -l app=shop app=shopp --overwrite');
    await expect(window.step(3)).toContainText('misspelled label');
    await picture('shortcut');
    expect(await accessibilityProblems(page, 'article')).toEqual([]);
    await press(3, 'Reset step');
    await page.getByRole('dialog').getByRole('button', { name: 'Reset step' }).click();
    await expect(window.notice('The step was reset')).toBeVisible();
    await expect(window.step(3)).not.toContainText('misspelled label');
    await expect(window.step(2)).toContainText('Done');
  });

  await test.step('the highlight clears, and the place survives another chapter', async () => {
    const show = pane.getByRole('button', { name: 'Show on the map' });
    for (const pressed of ['true', 'false', 'true']) {
      await show.click();
      await expect(show).toHaveAttribute('aria-pressed', pressed);
    }
    await pane.getByRole('button', { name: 'The labels on the Pods' }).click();
    await expect(pane).toContainText('never looks at a Deployment');
    const next = pane.getByRole('button', { name: 'Next chapter' }).first();
    await next.hover();
    await picture('end');
    await next.click();
    await expect(pane).toContainText('Step 1 of');
    await window.choose(CHAPTER);
    await window.isOpen(CHAPTER);
    await expect(next).toBeInViewport();
    await expect(show).toHaveAttribute('aria-pressed', 'false');
  });
});

test('a skipped step is resumed, and a remark on a mistake outlives a quit', async ({ orrery }) => {
  let learner = new Learner((await orrery.start({}, 'first-app')).window);
  await learner.run('kubectl create deployment helo --image=nginx:1.27', 'created');
  await expect(learner.step('deploy')).toContainText('has a different name');
  await orrery.stop();

  learner = new Learner((await orrery.start()).window);
  await expect(learner.step('deploy')).toContainText('has a different name');
  await learner.press('Skip');
  await learner.isCorrected('expose', 'Run the command of step 1 first');
  await learner.run('k create deploy hello --image=nginx:1.27 && k expose deploy hello --port=80', 'exposed');
  await learner.isAt('open-page');
  await learner.press('Resume step');
  await expect(learner.step('deploy')).toContainText('Done');
  await expect(learner.step('expose')).toContainText('Done');

  await test.step('after new work, the Undo of a notice asks first', async () => {
    await learner.press('Reset step', learner.step('open-page'));
    await learner.press('Reset step', learner.page.getByRole('dialog'));
    await expect(learner.window.notice('The step was reset')).toBeVisible();
    await expect(learner.page.locator('.xterm-helper-textarea')).toBeFocused();
    await learner.run('kubectl create configmap new', 'created');
    await learner.press('Undo', learner.window.notice('The step was reset'));
    await expect(learner.page.getByRole('dialog', { name: 'Undo the last reset?' })).toBeVisible();
  });
});

test('a match is dragged, and verdicts and hints come into view', async ({ orrery }) => {
  const { window } = await orrery.start();
  const learner = new Learner(window);
  const step = learner.step('name-the-parts');
  const pressAtBottomEdge = async (name: string | RegExp): Promise<void> => {
    const button = step.getByRole('button', { name });
    await button.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await button.click();
  };
  await window.page.setViewportSize({ width: 1280, height: 720 });
  await learner.answer('count-nodes', '3');
  await learner.answer('find-etcd', 'control-plane');
  await learner.answer('read-a-log', 'iptables');
  await learner.answer('find-the-kubelet', 'active (running)');
  await learner.isAt('name-the-parts');
  const items = step.getByRole('list', { name: 'Order' }).locator('.item');
  const [first, second, third, ...rest] = await items.allTextContents();
  await items.nth(2).dragTo(items.first());
  await expect(items).toHaveText([third!, second!, first!, ...rest]);
  await step.getByRole('button', { name: 'kubelet' }).press('1');

  await pressAtBottomEdge('Check the matches');
  await expect(step.getByText('Not quite')).toBeInViewport({ ratio: 0.99 });
  await pressAtBottomEdge('Solution');
  await expect(step.getByRole('group', { name: 'Solution' })).toBeInViewport({ ratio: 0.99 });
  await learner.press('Skip');
  await expect(step.getByText('Skipped')).toBeInViewport();
});

const LESSON = `---
apiVersion: lab/v1alpha1
kind: Chapter
id: lesson
title: Owners
minutes: 5
difficulty: beginner
steps:
  - id: sort
    checks: [{ id: order, answer: { question: Who owns whom?, kind: order, correct: [Deployment, ReplicaSet, Pod] } }]
---
:::task{#sort}
Sort the owners of <pod-name>.
:::
`;

test('old ticks catch up, and a teacher’s chapter reloads on save', async ({ orrery }, info) => {
  const done = { state: 'done' };
  const steps = { 'read-labels': done, 'nothing-found': done, 'fix-the-query': done, 'fix-the-port': done };
  writeFileSync(
    path.join(orrery.data, 'progress.json'),
    JSON.stringify({ version: 1, chapters: { [CHAPTER]: { steps } } }),
  );
  const folder = path.join(orrery.data, 'class');
  const save = (text: string): void => writeFileSync(path.join(folder, 'chapter.md'), text.replaceAll('\n', '\r\n'));
  mkdirSync(folder);
  save(LESSON);
  const { app, window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.getByRole('button', { name: 'Go to step 4' }).click();
  await page.screenshot({ path: info.outputPath('behind.png') });
  await page.getByRole('button', { name: 'Catch up' }).click();
  await expect(window.step(5).getByRole('button', { name: 'Check now' })).toBeEnabled();
  await window.terminal.type('lab http shop.default');
  await window.terminal.shows('</html>');

  await app.evaluate(({ dialog }, chosen) => {
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [chosen] });
  }, folder);
  await page.getByRole('button', { name: 'All chapters' }).click();
  await page.getByRole('button', { name: 'Open chapters' }).click();
  await page.screenshot({ path: info.outputPath('folder.png') });
  await page.locator('[data-workspace="lesson"]').click();
  await window.isOpen('lesson');
  await expect(window.step(1)).toContainText('<pod-name>');
  save(LESSON.replace('5', 'five'));
  await expect(window.notice('A chapter could not be loaded')).toContainText('chapter.md:6');
  save(LESSON.replace('Owners', 'Ownership'));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Ownership');
  await window.isOpen('lesson');

  const items = page.getByRole('list', { name: 'Order' }).getByRole('button');
  await items.filter({ hasText: 'Deployment' }).press('End');
  await items.last().dragTo(items.first(), { targetPosition: { x: 20, y: 2 } });
  await items.filter({ hasText: 'Pod' }).press('3');
  await page.screenshot({ path: info.outputPath('order.png') });
  await page.getByRole('button', { name: 'Check the order' }).click();
  await expect(page.getByText('Chapter complete')).toBeVisible();
});
