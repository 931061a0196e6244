import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';

const DAY_MS = 86_400_000;

/** The first chapter is finished, and today's round has three reps to go: the skills that were missed before. */
function storeProgress(data: string): void {
  const chapter = readFileSync('labs/001-first-app/chapter.md', 'utf8');
  const steps = [...chapter.matchAll(/^ {2}- id: (\S+)/gm)].map(([, id]) => [id, { state: 'done' }] as const);
  const chapters = { 'first-app': { steps: Object.fromEntries(steps) } };
  writeFileSync(path.join(data, 'progress.json'), JSON.stringify({ version: 1, chapters }));
  const at = Date.now();
  const day = Math.floor((at - new Date().getTimezoneOffset() * 60_000) / DAY_MS);
  const rep = { at, source: 'daily', support: 'goal', roundSize: 4 };
  const missed = ['find-pod-node', 'create-deployment', 'control-plane-roles'];
  const evidence = [
    ...missed.map((skill, index) => ({
      ...rep,
      id: skill,
      skill,
      day: day - 20 + index,
      result: 'miss',
      round: 'old',
    })),
    { ...rep, id: 'first', skill: 'fix-selector', day, result: 'helped', round: 'new' },
  ];
  writeFileSync(path.join(data, 'skills.json'), JSON.stringify({ version: 1, evidence }));
}

test(
  'a round with a miss is played from the terminal, and shows on the map of skills',
  { tag: '@landing' },
  async ({ orrery }) => {
    test.slow();
    storeProgress(orrery.data);
    const { app, window } = await orrery.startAtHome({ warmsUp: true });
    const { page, terminal } = window;
    const layout = new Layout(app, page);
    const look = async (screen: string, selector: string): Promise<void> => {
      expect.soft(await layout.inspect(screen, { ignore: '#stage-view' })).toEqual([]);
      expect.soft(await accessibilityProblems(page, selector), screen).toEqual([]);
    };
    const pane = page.getByRole('article', { name: 'Rep' });
    const result = pane.getByRole('region', { name: 'Result' });
    const typeBlind = (line: string): Promise<void> => terminal.paste(line).then(() => page.keyboard.press('Enter'));

    await expect(page.getByRole('heading', { name: '3 reps to go' })).toBeVisible();
    await look('home-today', '.hero');
    await page.getByRole('button', { name: 'Continue the round' }).click();

    await test.step('a wrong answer shows the solution and its output', async () => {
      await window.isOpen('today');
      await terminal.isReady();
      await expect(page.locator('#stage-view')).toBeHidden();
      await typeBlind('lab answer control-plane');
      await expect(result).toContainText('Not quite');
      await expect(result).toContainText('Due tomorrow');
      await expect(result.getByRole('group', { name: 'Output' })).toContainText(/Running.*worker-\d/);
      await expect(result.getByRole('button', { name: /^Read it in the chapter/ })).toBeVisible();
      await look('rep-miss', 'article');
    });

    await test.step('the next rep comes by one key, in the same shell, and ticks itself', async () => {
      await typeBlind('echo set-$((KEPT=6*7))');
      await terminal.shows(/set-42\n.*\$$/);
      await page.keyboard.press('ControlOrMeta+Enter');
      await expect(pane.getByRole('region', { name: 'Help' })).toContainText('____');
      await expect.poll(() => terminal.text()).not.toContain('lab answer');
      await look('rep', 'article');
      const [name, image] = await pane.locator('.statement code').allTextContents();
      await typeBlind(`echo kept-$KEPT; kubectl create deployment ${name} --image=${image}`);
      await terminal.shows('kept-42');
      await window.settle(expect(result.getByRole('heading', { name: 'Done' })).toBeVisible({ timeout: 30_000 }));
    });

    await test.step('a prediction is made on the diagram', async () => {
      await page.keyboard.press('ControlOrMeta+Enter');
      await expect(pane).toContainText('Rep 4 of 4');
      await window.part('etcd').click();
      await expect(result).toContainText('You answered etcd');
      await expect(result.getByRole('button', { name: 'Watch the replay' })).toBeEnabled({ timeout: 30_000 });
    });

    await test.step('the passage behind a miss opens beside the round', async () => {
      await result.getByRole('button', { name: /^Read it in the chapter/ }).click();
      const passage = page.getByRole('complementary', { name: 'Reference' });
      await expect(passage).toContainText('Chapter: ');
      await expect(pane).toContainText('Rep 4 of 4');
      await passage.getByRole('button', { name: 'Close the reference' }).click();
      await page.keyboard.press('ControlOrMeta+Enter');
    });

    await expect(page.getByRole('region', { name: 'Results' }).getByRole('img', { name: 'Missed' })).toHaveCount(2);
    await look('round-end', '.page');
    await page.getByRole('button', { name: 'Map of skills' }).click();
    const cka = page.getByRole('button', { name: 'CKA', exact: true });
    await cka.click();
    await expect(cka).toHaveAttribute('aria-pressed', 'true');
    await look('skill-map', '.page');
    await page.getByRole('button', { name: /^Find the node.*learning$/ }).click();
    await page.getByRole('button', { name: /^Read it in “Where the components run/ }).click();
    await expect(page.getByRole('heading', { name: 'Most of them are Pods', exact: true })).toBeInViewport();
  },
);
