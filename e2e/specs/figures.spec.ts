import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

const sentenceOf = (figure: Locator): Locator => figure.locator('[aria-live]');
const allAreDrawn = (page: Page): Promise<void> => expect(page.locator('.figure-placeholder')).toHaveCount(0);

test(
  'a choice shows its recorded outcome in the next frame, by keyboard too, and nothing below it moves',
  { tag: '@landing' },
  async ({ orrery }) => {
    const { page } = (await orrery.start({}, 'a-service-is-a-query')).window;
    const figure = page.getByRole('article').getByRole('figure', { name: 'Which Pods does a selector find?' });
    await expect(sentenceOf(figure)).toContainText('Three Pods match');
    const { height } = (await figure.boundingBox())!;

    const nextFrame = await figure.getByRole('radio', { name: 'stable' }).evaluate(async (radio: HTMLElement) => {
      radio.click();
      await new Promise(requestAnimationFrame);
      return radio.closest('figure')!.querySelector('[aria-live]')!.textContent;
    });
    expect(nextFrame).toContain('Only the stable web Pods match');

    await figure.getByRole('radio', { name: 'web' }).focus();
    await page.keyboard.press('ArrowRight');
    await expect(sentenceOf(figure)).toContainText('leads to the database');
    expect((await figure.boundingBox())!.height).toBe(height);

    // A finished step brings a new view of the chapter.
    const step = page.locator('#step-read-labels');
    await step.getByRole('textbox').fill('front');
    await step.getByRole('textbox').press('Enter');
    await expect(step).toHaveClass(/done/);
    await expect(figure.getByRole('radio', { name: 'db' })).toBeChecked();
  },
);

test('a text opens whole and is copied, and the reference shows the same figures', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'a-service-is-a-query');
  const { page } = window;
  const figure = page.getByRole('figure', { name: /must agree on/ });
  await figure.getByRole('button', { name: 'Show the whole text' }).click();
  await figure.getByRole('button', { name: 'Copy deployment.yaml' }).click();
  await expect.poll(() => app.evaluate(({ clipboard }) => clipboard.readText())).toContain('kind: Deployment');

  await page.keyboard.press('Shift+F1');
  const reference = page.getByRole('complementary', { name: 'Reference' });
  await reference.getByRole('searchbox').fill('Does it use the right port?');
  await reference.getByRole('button', { name: /^Does it use the right port/ }).click();
  const found = reference.getByRole('figure');
  await found.getByRole('radiogroup', { name: 'targetPort:' }).getByRole('radio', { name: '3000' }).check();
  await expect(sentenceOf(found)).toContainText('It arrives');
});

/** Runs in the window. Describes every frame from the chapter's first one until its last figure is drawn. */
async function watchOpening(): Promise<{ stepTop: number; placeholders: number; isPlaceholderSeen: boolean }[]> {
  const frames = [];
  do {
    await new Promise(requestAnimationFrame);
    const scroller = document.querySelector('article .scroller');
    if (!scroller) continue;
    const view = scroller.getBoundingClientRect();
    const boxes = [...scroller.querySelectorAll('.figure-placeholder')].map((one) => one.getBoundingClientRect());
    frames.push({
      stepTop: scroller.querySelector('#step-prefer')!.getBoundingClientRect().top - view.top,
      placeholders: boxes.length,
      isPlaceholderSeen: boxes.some(({ top, bottom }) => bottom > view.top && top < view.bottom),
    });
  } while (frames.at(-1)?.placeholders !== 0);
  return frames;
}

test('figures out of view are drawn after the opening, and the restored text stays where it is', async ({ orrery }) => {
  const { page } = (await orrery.start({}, 'placement')).window;
  const scroller = page.locator('article .scroller');
  await allAreDrawn(page);
  const figures = await page.getByRole('figure').count();
  const leftAt = await page.locator('#step-prefer').evaluate(async (step: HTMLElement) => {
    const text = step.closest('.scroller')!;
    text.scrollTop = step.offsetTop - 40;
    await new Promise((resolve) => text.addEventListener('scrollend', resolve, { once: true }));
    return step.getBoundingClientRect().top - text.getBoundingClientRect().top;
  });
  // Requests are answered in order, so the position is saved after this one.
  await page.evaluate(`orrery.request('lab:chapters')`);
  await page.keyboard.press('ControlOrMeta+Shift+H');
  await expect(scroller).toHaveCount(0);

  await page.locator('.home [data-workspace="placement"]').first().focus();
  const [frames] = await Promise.all([page.evaluate(watchOpening), page.keyboard.press('Enter')]);
  expect(frames[0]!.placeholders).toBeGreaterThan(1);
  expect(frames.filter(({ isPlaceholderSeen }) => isPlaceholderSeen)).toEqual([]);
  // Scroll offsets are whole pixels, and figures' heights are not.
  expect(frames.filter(({ stepTop }) => Math.abs(stepTop - leftAt) > 2)).toEqual([]);
  await expect(page.getByRole('figure')).toHaveCount(figures);
});

test('axe finds nothing in any drawing, in either theme', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'a-service-is-a-query');
  const { page } = window;
  for (const chapter of ['pods-and-debugging', 'a-service-is-a-query', 'placement', 'limits-and-priority']) {
    await window.openChapter(chapter);
    await expect(page.getByRole('figure').first()).toBeVisible();
    await allAreDrawn(page);
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      expect(await accessibilityProblems(page, 'article figure'), `${chapter}, ${colorScheme}`).toEqual([]);
    }
  }
});
