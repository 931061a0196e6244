import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';
import { Learner } from '../pages/learner.ts';

test.use({ hasScreenReader: true });

const PLAYED = { timeout: 90_000 };

test(
  'a missed situation is explained and repaired, and returns as its twin',
  { tag: '@landing' },
  async ({ orrery }) => {
    test.slow();
    const { app, window } = await orrery.startAtHome();
    const { page } = window;
    const pane = page.getByRole('article', { name: 'Situation' });
    const result = pane.getByRole('region', { name: 'Result' });
    const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
    async function predict(...options: string[]) {
      await press('Play it');
      await expect(pane.getByRole('radio').first()).toBeFocused();
      for (const [index, name] of options.entries())
        await pane.getByRole('group').nth(index).getByRole('radio', { name }).check();
      await press('Play it');
      await expect(result).toBeFocused(PLAYED);
    }

    await press(/^What if Predict/);
    await press('Read them in the book');
    await page.getByRole('region', { name: 'A busy day' }).getByText('See what happened').click();
    await expect(page.getByRole('region', { name: 'A busy day' })).toContainText('Recorded on a real cluster');
    await press('Back');
    expect.soft(await accessibilityProblems(page, 'main')).toEqual([]);
    expect.soft(await new Layout(app, page).inspect('situations')).toEqual([]);
    await press(/^A restart by hand Needs/);
    await expect(page.getByRole('button', { name: /^Pod shop.*Running/ })).toHaveCount(2);
    await expect(pane.getByRole('radio').first()).toBeFocused();
    expect.soft(await accessibilityProblems(page, 'article')).toEqual([]);
    const showMap = page.getByRole('button', { name: 'Show map' });
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.getByText('Terminal', { exact: true }).first().click();
    await expect(showMap).toBeVisible();
    await predict('Pending', '2', 'I don’t know');
    await expect(showMap).toBeHidden();
    await expect(result.locator('td.observed')).toHaveText(['Pending', '0', 'none']);
    await expect(result.getByRole('img', { name: 'wrong' })).toHaveCount(1);
    await expect(page.locator('[data-announcer]')).toContainText(
      /You got 1 of 3 right\. .*Pending, as you said\. .*0\. You said 2\. .*finishes the round/,
    );
    await expect(page.getByRole('button', { name: /^Pod shop.*Pending/ })).toHaveCount(2);
    expect.soft(await new Layout(app, page).inspect('what-if', { ignore: '#stage-view' })).toEqual([]);
    await press('Repair it and watch');
    await expect(result).toContainText('It has recovered', PLAYED);

    await press('Finish');
    await expect(page.getByRole('button', { name: /^Played A restart by hand/ })).toContainText('1 of 3 right');
    await page.keyboard.press('ControlOrMeta+Shift+H');
    await press(/^Today: 1 skill/);
    await expect(pane.getByRole('heading', { name: 'Two crashes' })).toBeVisible();
    await new Learner(window).run('kubectl delete deployment shop', 'deleted');
    await expect(pane).toContainText('will play on a fresh cluster');
    await predict('Running', '2', 'all');
    await expect(result.getByRole('img', { name: 'right' })).toHaveCount(3);
    await press('Finish');
    await expect(page.getByRole('region', { name: 'Results' })).toContainText('not counted');

    await press('Done');
    await press('Architecture diagram');
    await page.getByRole('link', { name: 'What if?' }).click();
    await expect(pane.getByRole('heading', { name: 'A busy day' })).toBeVisible();
  },
);
