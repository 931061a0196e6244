import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { Learner } from '../pages/learner.ts';

const CHAPTER = 'find-the-component';
const CLUES =
  /etcd|api.?server|controller|scheduler|kubelet|runtime|proxy|NotReady|unhealthy|Skip ahead|Cluster is up|\d answered/i;

test.use({ hasScreenReader: true });

test('only the cluster tells which component is at fault, and the map shows it once it is named @landing', async ({
  orrery,
}) => {
  const drawn = { search: ['etcd', 'kubelet-file', 'scheduler', 'cloud'] };
  writeFileSync(
    path.join(orrery.data, 'progress.json'),
    JSON.stringify({ version: 1, chapters: { [CHAPTER]: { drawn } } }),
  );
  const { window } = await orrery.start({}, CHAPTER);
  const { page } = window;
  const learner = new Learner(window);
  const choose = (step: string, name: string) => learner.step(step).getByRole('button', { name, exact: true }).click();
  /** All that the window writes or speaks, apart from the chapter's text and the terminal's output. */
  const saidAround = () =>
    page.evaluate(() => {
      const copy = document.body.cloneNode(true) as HTMLElement;
      for (const own of copy.querySelectorAll('article .scroller, .xterm, [data-announcer], style, script'))
        own.remove();
      const labels = [...copy.querySelectorAll('[aria-label], [title]')].map(
        (one) => `${one.ariaLabel} ${one.getAttribute('title')}`,
      );
      return [document.title, copy.textContent, ...labels].join('\n');
    });

  await choose('healthy', 'kubelet');
  // The inspector would go on reporting this component's state.
  await window.part('etcd').click();
  await expect(learner.step('search-1')).not.toContainText('Which component');
  await learner.reach('search-1');
  await expect(learner.step('search-1')).toContainText('Was it stored?');
  await test.step('the complaint, the picture and the answers fit within a screen and a half of a laptop', async () => {
    const before = page.viewportSize()!;
    await page.setViewportSize({ width: 1366, height: 768 });
    const pane = await learner.chapter.locator('.scroller').boundingBox();
    const card = await learner.step('search-1').boundingBox();
    expect(card!.height).toBeLessThan(1.5 * pane!.height);
    await page.setViewportSize(before);
  });
  await learner.takeHint('search-1');
  await learner.run('lab http board.default', 'HTTP 503');
  await learner.run('lab why deployment/board', 'until you have named');
  // Without etcd, the API server ends before, during or after this request.
  await learner.run('kubectl get nodes', /etcdserver|refused|reset by peer/);
  const goBack = page.getByRole('button', { name: 'Go back in time' });
  await expect(goBack).toBeDisabled();
  await choose('search-1', 'kube-apiserver');
  await expect(learner.step('search-1')).toContainText(
    'Not quite. It does fail, but its log blames another component.',
  );
  expect(await saidAround()).not.toMatch(CLUES);
  await expect(learner.step('search-1').getByRole('list', { name: 'Checks' })).toHaveCount(0);

  await choose('search-1', 'etcd');
  await expect(learner.step('search-1')).toContainText('The shortest way there');
  await window.isLedBy('Map');
  await expect(window.part('etcd')).toHaveAttribute('data-state', 'stopped');
  await expect(goBack).toBeEnabled();
  await learner.run('lab component start etcd', 'etcd started');

  await learner.reach('search-2');
  // The set-up may still be running, and with it the last incident's visitors.
  expect(await saidAround()).not.toMatch(CLUES);
  await expect(learner.step('search-2')).toContainText('does not answer');
  await expect(learner.step('search-2')).not.toContainText('Was it stored?');
  await learner.run('kubectl get nodes', 'NotReady');
  expect(await saidAround()).not.toMatch(CLUES);
  const announcer = page.locator('[data-announcer] p').last();
  await expect(announcer).toContainText('does not answer');
  await expect(announcer).not.toContainText(CLUES);
  await choose('search-2', 'kubelet');
  await expect(learner.step('search-2')).toContainText('What does its log complain of?');
  expect(await saidAround()).not.toMatch(CLUES);
  await choose('search-2', 'A file is missing');
  await window.isLedBy('Map');
  await choose('search-2', 'Repair it');

  for (const step of ['search-3', 'search-4']) {
    await learner.reach(step);
    await learner.press('Skip', learner.step(step));
  }
  await expect(learner.chapter).toContainText('1 of 4 named at the first try, without help');
  const result = page.getByRole('region', { name: 'Score' });
  await expect(result.getByRole('link')).toHaveText([/^etcd/, /scheduler/, /cloud/]);

  await learner.press('Play again', result);
  await learner.press('Play again', page.getByRole('dialog'));
  await expect(learner.step('search-1').getByRole('button', { name: 'Start this step' })).toBeInViewport();
  await expect(learner.step('healthy')).toContainText('Done');
  await learner.reach('search-1');
  await expect(learner.step('search-1')).toContainText('Which component');
});
