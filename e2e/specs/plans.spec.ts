import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const nextAction = (page: Page) => page.getByRole('heading', { level: 1 });

async function expectAccessible(page: Page): Promise<void> {
  expect(await accessibilityProblems(page, '.home')).toEqual([]);
}

/** An exam whose time ran out with its one task untouched, so that the next start grades it. */
function storeFailedExam(data: string): void {
  const id = 'errors-to-a-file';
  const source = readFileSync(path.join(import.meta.dirname, `../../labs/practice/cka/${id}.md`), 'utf8');
  const task = { id, title: 'Logs', domain: 'cka/troubleshooting', chapter: 'pods-and-debugging', minutes: 4 };
  const times = { startedAt: Date.now() - 7_200_000, deadline: Date.now() - 1 };
  const tasks = [{ ...task, weight: 100, seed: 1 }];
  const folder = path.join(data, 'exams/exam-1');
  mkdirSync(folder, { recursive: true });
  const attempt = { version: 1, id: 'exam-1', exam: 'cka', seed: 1, state: 'running', ...times, tasks };
  writeFileSync(path.join(folder, 'attempt.json'), JSON.stringify(attempt));
  writeFileSync(path.join(folder, 'tasks.json'), JSON.stringify([source]));
}

test('a newcomer says what they came for, and Home becomes the plan', { tag: '@landing' }, async ({ orrery }) => {
  const { window } = await orrery.startAtHome();
  const { page } = window;
  await expect(button(page, 'Start learning')).toBeFocused();
  await expect(page.getByRole('region', { name: 'Mock exams' })).toBeHidden();
  await expect(page.getByRole('region', { name: 'Your first session' }).getByRole('button')).toHaveCount(3);
  await expectAccessible(page);

  await button(page, /^Ship my app/).click();
  await expect(page.getByRole('region', { name: 'Your goal' })).toContainText(
    /Stage 1 of \d+\s*About [\d.]+ \w+ left\s*Whole plan [\d.]+ hours/,
  );
  await expect(page.getByRole('region', { name: 'Run your own image' })).toContainText('Build an image');
  await expect(button(page, /^Start$/)).toBeFocused();
  await expectAccessible(page);

  await button(page, 'Change goal').click();
  await button(page, 'Pass the CKA').first().click();
  await expect(nextAction(page)).toHaveText('Find out what you know');
  await expect(page.getByRole('region', { name: 'Are you ready?' }).getByText('not tried yet')).toHaveCount(5);
  await expectAccessible(page);

  await button(page, 'I am new to Kubernetes').click();
  await window.isOpen('first-app');
  await expect(page.getByRole('article', { name: 'Chapter' })).toContainText('Find your level, 2 of 4');
});

test('what a mock exam lost comes back in the plan', async ({ orrery }) => {
  storeFailedExam(orrery.data);
  const { page } = (await orrery.startAtHome()).window;
  await button(page, 'Make the CKA my goal').click({ timeout: 60_000 });
  await expect(page.locator('.hero')).toContainText('1 task that you did not open in a mock exam');
  await expect(page.locator('[data-planned="errors-to-a-file"]')).toContainText('not opened');
});
