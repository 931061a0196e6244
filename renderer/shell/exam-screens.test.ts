// @vitest-environment happy-dom
import { fireEvent, render, screen, within } from '@testing-library/svelte/pure';
import { tick } from 'svelte';
import { expect, test } from 'vitest';
import type { AttemptView } from '../../app/contracts/ipc/exams.ts';
import { commands } from '../state/commands.svelte.ts';
import { reader } from '../state/reader.svelte.ts';
import { FakeHosts, runningExam } from '../testing.ts';
import App from './App.svelte';

const SLOW = { timeout: 30_000 };
const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }, SLOW));

test('an exam starts from Home, keeps running there, and can be abandoned', async () => {
  const hosts = new FakeHosts();
  const exam = runningExam({ exam: 'ckad' });
  const announce = (...attempts: AttemptView[]) => hosts.bridge.push('exam:changed', attempts);
  hosts.bridge.handle({
    'lab:folder': () => ({ chapters: 0, problems: [] }),
    'practice:overview': () => Promise.reject(Object.assign(new Error('restarting'), { code: 'host-ended' })),
    'exam:start'() {
      announce(exam);
      return exam;
    },
    'exam:task': () => ({ statement: { html: '<p>Scale the Deployment.</p>' } }),
    'exam:flag': ({ number, isFlagged }) =>
      announce({ ...exam, tasks: exam.tasks.with(number - 1, { ...exam.tasks[number - 1]!, isFlagged }) }),
    'exam:delete': () => announce(),
  });
  render(App, { app: await hosts.startApp() });

  expect(screen.queryByRole('region', { name: 'Mock exams' })).toBeNull();
  screen.getByRole('button', { name: 'Read the book' });
  await press('Pass the CKAD');
  await press(/^CKAD mock exam/);
  await screen.findByText('This mock exam is unofficial.', { exact: false });
  await press('Start the exam');
  await screen.findByText('Scale the Deployment.', {}, SLOW);
  hosts.bridge.push('app:screen-reader', true);
  await expect
    .poll(() => document.querySelector('[data-announcer]')?.textContent, SLOW)
    .toMatch(/^Task 1 of 16: .*Scale the Deployment\./);
  hosts.bridge.push('app:screen-reader', false);
  expect(hosts.bridge.payloadsOf('exam:start')).toEqual([{ exam: 'ckad', examConditions: true }]);
  expect(within(screen.getByRole('navigation', { name: 'Exam tasks' })).getAllByRole('button')).toHaveLength(16);
  await fireEvent.keyDown(document.body, { key: 'M', code: 'KeyM', ctrlKey: true, shiftKey: true });
  await screen.findByRole('button', { name: 'Task 1, flagged' }, SLOW);

  await press('Home');
  expect(screen.queryByRole('button', { name: 'Read the book' })).toBeNull();
  reader.open('first-app');
  await tick();
  expect(screen.queryByRole('region', { name: 'Reader' })).toBeNull();
  await press('Return to the exam');
  await screen.findByText('Scale the Deployment.', {}, SLOW);
  expect(hosts.bridge.payloadsOf('workspace:open')).toEqual([{ id: 'exam-1-task-1' }]);

  void commands.available.find(({ title }) => title.startsWith('Abandon exam'))?.run();
  await press('Abandon exam');
  await expect.poll(() => hosts.bridge.payloadsOf('exam:delete'), SLOW).toEqual([{ attempt: 'exam-1' }]);
  await screen.findByRole('button', { name: /^CKAD mock exam/ }, SLOW);
  expect(hosts.current).toBeUndefined();
});
