// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import { bridge } from '../../bridge/bridge.ts';
import { FakeHosts, renderInApp } from '../../testing.ts';
import type { PlaygroundActions } from '../playground/playground-actions.ts';
import Home from './Home.svelte';

async function showHome(hosts: FakeHosts): Promise<void> {
  const none = { domains: [], tasks: [], suggestions: [] };
  hosts.bridge.handle({
    'practice:overview': () => ({ now: 0, lastExam: undefined, exams: { cka: none, ckad: none, cks: none } }),
  });
  const app = await hosts.startApp();
  const { exams, today } = app;
  const playgrounds = {} as PlaygroundActions;
  renderInApp(Home, { chapters: [], saved: [], playgrounds, exams, today, onopen() {} }, app);
}

test('Home opens with the saved goal', async () => {
  const hosts = new FakeHosts();
  await bridge.request('settings:set', { goal: 'architecture' });
  await showHome(hosts);
  const goal = await screen.findByRole('region', { name: 'Your goal' });
  expect(goal.textContent).toContain('Understand the architecture');
});

test('a search without results says so', async () => {
  const hosts = new FakeHosts();
  hosts.bridge.handle({ 'reference:search': () => [] });
  await showHome(hosts);
  await fireEvent.input(screen.getByRole('searchbox'), { target: { value: 'qqqqzzzz' } });
  await screen.findByText(/^Nothing was found for “qqqqzzzz”/);
  expect(screen.queryByRole('region', { name: 'Results' })).toBeNull();
});
