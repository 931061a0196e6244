// @vitest-environment happy-dom
import { screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import type { TaskResult } from '../../../app/contracts/practice/index.ts';
import { FakeHosts, renderInApp } from '../../testing.ts';
import TaskChecks from './TaskChecks.svelte';

const result: TaskResult = {
  score: 0.25,
  points: 1,
  maxPoints: 4,
  checks: [
    { id: 'image', name: 'Image', role: 'goal', state: 'passing', points: 3 },
    { id: 'scaled', name: 'Scaled', role: 'goal', state: 'failing', points: 1, expected: '4', observed: '5' },
    { id: 'order', name: 'Order', role: 'constraint', state: 'failing', points: 0, deduction: 2 },
  ],
  leftBehind: ['Deployment default/test was created'],
};

test('a result says what was expected and found, what a rule cost, and what was left behind', async () => {
  renderInApp(TaskChecks, { result }, await new FakeHosts().startApp());
  const textOf = (name: string): string => screen.getByRole('list', { name }).textContent.replaceAll(/\s+/g, ' ');
  expect(textOf('Checks')).toMatch(/This costs 2 points\..*Image 3 \/ 3.*Expected 4 Found 5/);
  expect(textOf('Left behind')).toBe('Deployment default/test was created');
});

test('advice that rests on no observation follows the finding, as a tip', async () => {
  const failed = { ...result.checks[1]!, tip: 'Set the replicas.' };
  const checks = [failed, { ...failed, id: 'seen', tip: undefined, finding: 'You scaled another one.' }];
  renderInApp(TaskChecks, { result: { ...result, checks } }, await new FakeHosts().startApp());
  const [general, seen] = screen.getAllByRole('listitem').map(({ textContent }) => textContent.replaceAll(/\s+/g, ' '));
  expect(general).toMatch(/Found 5 Tip: Set the replicas\./);
  expect(seen).toMatch(/You scaled another one\. Expected 4 Found 5 0/);
});
