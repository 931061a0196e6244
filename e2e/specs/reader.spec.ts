import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

test('a chapter is found, read and then done', { tag: '@landing' }, async ({ orrery }) => {
  const { window } = await orrery.start({}, 'probes');
  const { page, terminal } = window;
  const reader = page.getByRole('region', { name: 'Reader' });
  const lesson = page.getByRole('article', { name: 'Chapter', exact: true });
  const search = page.getByRole('searchbox', { name: 'Search the course' });
  const outcome = '#figure-shutdown-race .outcome';
  await page.setViewportSize({ width: 1366, height: 768 });

  await test.step('the lesson has large text and leaves 118 columns', async () => {
    await expect(lesson).toHaveCSS('font-size', '15px');
    await terminal.type('touch my-notes.yaml; echo "columns=$(tput cols)"');
    await expect(page.locator('.xterm-rows')).toContainText(/columns=1(1[89]|2\d)/);
  });

  await test.step('Home opens the architecture diagram large', async () => {
    await page.getByRole('button', { name: 'Home', exact: true }).click();
    const link = page.getByRole('button', { name: 'Architecture diagram' });
    await link.click();
    await expect(page.getByRole('dialog').locator('.wide.drawing')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(link).toBeFocused();
  });

  await test.step('Home opens the five questions', async () => {
    await page.getByRole('button', { name: 'Troubleshooting', exact: true }).click();
    const sheet = page.getByRole('dialog');
    await expect(sheet.getByRole('heading', { name: '1 Was it stored?' }).first()).toBeInViewport();
    expect(await accessibilityProblems(page)).toEqual([]);
    await sheet.getByRole('link', { name: "the cluster's side" }).press('Enter');
    await expect(sheet.getByRole('heading', { name: 'For the cluster' })).toBeFocused();
    await sheet.getByRole('link', { name: 'CrashLoopBackOff' }).press('Enter');
  });

  await test.step('a sign opens its entry, and Back returns to the questions, which end in the search', async () => {
    const reference = page.getByRole('complementary', { name: 'Reference' });
    await expect(reference.locator(':focus').getByRole('heading', { name: 'CrashLoopBackOff' })).toBeVisible();
    await reference.getByRole('button', { name: 'Back', exact: true }).click();
    await reference.getByRole('link', { name: 'search the reference' }).press('Enter');
    await expect(reference.getByRole('searchbox')).toBeFocused();
    await reference.getByRole('button', { name: 'Close the reference' }).click();
  });

  await test.step('the search opens the reader at a folded figure', async () => {
    await search.fill('Why does a rollout lose requests');
    await page.getByRole('button', { name: /^Why a rollout loses requests/ }).click();
    await expect(reader.locator(outcome)).toBeInViewport();
    const fold = reader.locator(`details:has(${outcome}) > summary`);
    await fold.click();
    await fold.click();
    await expect(reader.locator(outcome)).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('ControlOrMeta+f');
    await page.keyboard.type('What to remember');
    await expect(reader.getByRole('heading', { name: 'What to remember' })).toBeInViewport();
  });

  await test.step('in the lab, Find unfolds an explanation with its figure', async () => {
    await reader.getByRole('button', { name: 'Do this chapter' }).click();
    await page.locator('main[data-live="change-the-shop"] .xterm-rows', { hasText: '$' }).waitFor();
    await expect(lesson).toContainText('Step 1 of');
    await lesson.getByRole('heading', { level: 1 }).click();
    await page.keyboard.press('ControlOrMeta+f');
    await page.keyboard.type('terminationGracePeriodSeconds', { delay: 20 });
    await expect(lesson.getByText('terminationGracePeriodSeconds').first()).toBeInViewport();
    await expect(lesson.locator(outcome)).toBeVisible();
  });

  await test.step('Back returns from the reader to the same place', async () => {
    await lesson.getByRole('button', { name: 'Read this chapter' }).click();
    await reader.getByRole('button', { name: 'Back', exact: true }).click();
    await expect(lesson.getByText('terminationGracePeriodSeconds').first()).toBeInViewport();
  });

  await test.step("the search opens the learner's file in another chapter", async () => {
    await page.getByRole('button', { name: 'Home', exact: true }).click();
    await search.fill('my-notes');
    await page.getByRole('button', { name: /^my-notes.yaml/ }).click();
    await expect(page.locator('main[data-live="probes"] .cm-content')).toBeVisible();
  });
});
