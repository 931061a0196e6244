import { writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(() => host.remove());

test('after Play again and a restart, the chapter has incidents left, and no visitors for an app that is gone', async () => {
  const chapter = 'find-the-fault';
  const ids = ['reproduce', 'first-no', 'repair', 'shift-1', 'shift-2', 'shift-3'];
  const steps = Object.fromEntries(ids.map((id) => [id, { state: 'done' }]));
  const finished = { outline: 'today', steps, drawn: { shift: ['wrong-port', 'wrong-host', 'too-hungry'] } };
  writeFileSync(host.path('progress.json'), JSON.stringify({ version: 2, chapters: { [chapter]: finished } }));
  const before = await host.ask('lab:open', { chapter });
  expect(before.incidentsLeft).toBeUndefined();
  expect(before.steps[2]).toHaveProperty('visitors');

  await host.ask('lab:play-again', { chapter, drill: 'shift' });
  await host.quit();
  const summaries = await host.ask('lab:chapters');
  expect(summaries.find(({ id }) => id === chapter)).toMatchObject({ isFinished: true, incidentsLeft: 3 });
  expect((await host.ask('lab:open', { chapter })).steps[2]).not.toHaveProperty('visitors');
});
