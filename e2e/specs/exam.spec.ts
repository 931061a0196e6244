import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';
import { Layout } from '../pages/layout.ts';

/** A running attempt with three known tasks, because a new one is drawn at random. */
function storeAttempt(data: string): void {
  const source = readFileSync(
    path.join(import.meta.dirname, '../../app/practice/exam/samples/slow-rollout.md'),
    'utf8',
  );
  const task = {
    id: 'slow-rollout',
    title: 'Scale a Deployment',
    domain: 'cka/workloads-scheduling',
    chapter: 'two-halves',
    minutes: 5,
  };
  const tasks = [70, 20, 10].map((weight, seed) => ({ ...task, weight, seed }));
  const times = { startedAt: Date.now() - 3_600_000, deadline: Date.now() + 3_600_000 };
  const attempt = { version: 1, id: 'exam-1', exam: 'cka', seed: 1, state: 'running', ...times, tasks };
  const folder = path.join(data, 'exams/exam-1');
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, 'attempt.json'), JSON.stringify(attempt));
  writeFileSync(path.join(folder, 'tasks.json'), JSON.stringify(tasks.map(() => source)));
}

async function expectAccessible(page: Page): Promise<void> {
  expect(await accessibilityProblems(page)).toEqual([]);
}

test(
  'a mock exam survives a restart, is graded, and reopens with its journeys',
  { tag: '@landing' },
  async ({ orrery }) => {
    storeAttempt(orrery.data);
    let { window } = await orrery.startAtHome();
    const button = (name: string) => window.page.getByRole('button', { name, exact: true });
    await window.isLive();
    await expect(window.paneButton('Map')).toHaveCount(0);
    await window.isLedBy('Terminal');
    await window.terminal.type('lab why; kubectl scale deploy web --replicas=2');
    await window.terminal.shows(/not available during a mock exam[^]*web scaled/);
    await window.page.getByRole('textbox', { name: 'Which port is probed?' }).fill('80');
    await button('Next').click();
    await window.isOpen('exam-1-task-2');
    await button('Flag').click();
    await expect(button('Task 2, flagged')).toBeVisible();
    await orrery.stop();

    const again = await orrery.startAtHome();
    window = again.window;
    const { page } = window;
    const layout = new Layout(again.app, page);
    await window.isOpen('exam-1-task-2');
    await window.terminal.isReady();
    await expect(page.getByRole('timer')).toContainText(/0:5\d:\d\d/);
    await expectAccessible(page);
    await button('Finish exam…').click();
    await expect(page.getByRole('group', { name: 'Tasks flagged' }).getByRole('button')).toHaveText('2');
    await expect(page.getByRole('group', { name: 'Tasks not opened' }).getByRole('button')).toHaveText('3');
    await button('Finish and grade').click();
    await expect(page.getByRole('heading', { name: '70% Passed' })).toBeVisible({ timeout: 60_000 });

    await page.getByText('70 of 70%').click();
    await expect(page.getByText('Set the number of replicas.')).toBeVisible();
    await expectAccessible(page);
    expect(await layout.inspect('exam-result')).toEqual([]);
    await button('Reopen your cluster').click();
    await window.isOpen('exam-1-task-1');
    await page.getByRole('region', { name: 'Replay' }).getByRole('button', { name: 'Replay', exact: true }).click();
    await expect(page.getByTitle(/^Replay of .*kubectl scale/)).toBeVisible();
    await button('Home').click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('You passed with 70%');
    expect(orrery.loggedErrors()).toEqual([]);
  },
);
