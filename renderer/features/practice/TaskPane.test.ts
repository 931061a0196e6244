// @vitest-environment happy-dom
import { fireEvent, render, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import type { TaskView } from '../../../app/contracts/practice/index.ts';
import { reference } from '../../state/reference.svelte.ts';
import { FakeHosts, renderInApp, taskOf } from '../../testing.ts';
import ConfirmDialog from '../../ui/ConfirmDialog.svelte';
import TaskPane from './TaskPane.svelte';

async function show(task: TaskView, { isOpen = true } = {}) {
  const hosts = new FakeHosts();
  hosts.bridge.handle({ 'practice:check': () => {}, 'practice:solution': () => {} });
  const app = await hosts.startApp();
  const { workspaces } = app;
  if (isOpen) await workspaces.open(task.id);
  renderInApp(TaskPane, { task, chapters: [], workspaces, ontype() {} }, app);
  render(ConfirmDialog);
  return hosts.bridge;
}

const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));

test('work cannot be checked before the cluster is there', async () => {
  await show(taskOf('one'), { isOpen: false });
  expect(screen.getByRole('button', { name: 'Check my work' })).toHaveProperty('disabled', true);
});

test('the solution is asked for only after the learner agrees to lose mastery', async () => {
  const bridge = await show(taskOf('one'));
  await press('Solution');
  await press('Cancel');
  expect(bridge.payloadsOf('practice:solution')).toEqual([]);
  await press('Solution');
  await press('Show solution');
  await expect.poll(() => bridge.payloadsOf('practice:solution')).toEqual([{ id: 'one' }]);
});

test('a first check without an answer asks first', async () => {
  const bridge = await show(
    taskOf('one', { statement: { html: '', question: { kind: 'text', prompt: 'Which port?' } } }),
  );
  await press('Check my work');
  await screen.findByText('Check without an answer?');
  expect(bridge.payloadsOf('practice:check')).toEqual([]);
  await press('Check anyway');
  await expect.poll(() => bridge.payloadsOf('practice:check')).toEqual([{ id: 'one' }]);
});

test('an answer that is more than one value is asked for again, before anything is checked', async () => {
  const question = { kind: 'text', type: 'number', prompt: 'Which port?' } as const;
  const bridge = await show(taskOf('one', { statement: { html: '', question }, answer: 'port 80, I think' }));
  bridge.handle({ 'practice:answer': () => {} });
  expect(screen.getByText(/Give just the number/).closest('[role=status]')).not.toBeNull();
  await press('Check my work');
  expect(document.activeElement).toBe(screen.getByPlaceholderText('A number'));
  expect(bridge.payloadsOf('practice:check')).toEqual([]);
  await fireEvent.input(screen.getByPlaceholderText('A number'), { target: { value: '80' } });
  expect(screen.queryByText(/Give just the number/)).toBeNull();
  await press('Check my work');
  await expect.poll(() => bridge.payloadsOf('practice:check')).toEqual([{ id: 'one' }]);
});

test('the switch to exam conditions says what it changes, and Cancel keeps the setting', async () => {
  const bridge = await show(taskOf('one'));
  bridge.handle({ 'practice:conditions': () => false, 'practice:set-conditions': () => {} });
  await press('Practice under exam conditions…');
  await screen.findByText('Practice under exam conditions?');
  await screen.findByText(/new attempts at other tasks too, and resets this task/);
  await press('Cancel');
  await expect.poll(() => bridge.payloadsOf('practice:set-conditions').at(-1)).toEqual({ examConditions: false });
  expect(bridge.payloadsOf('cluster:reset')).toEqual([]);
});

const sections = { 'Renew `kubeadm` certificates': 'kubeadm' };

test('the passage that teaches a task is not named before a check', async () => {
  await show(taskOf('one', { sections }));
  expect(screen.queryByRole('navigation', { name: 'Where this is taught' })).toBeNull();
});

test('a lost point opens the passage that teaches it', async () => {
  await show(taskOf('one', { sections, result: { score: 0, points: 0, maxPoints: 1, checks: [] } }));
  await fireEvent.click(await screen.findByRole('button', { name: /^Renew/ }));
  expect([reference.isOpen, reference.entry]).toEqual([true, 'kubeadm#Renew kubeadm certificates']);
});
