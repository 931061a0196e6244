// What an import and Reset step keep: the names in the saved cluster, an incident's point, and the record of its help.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ChapterProgress } from '../../course/progress/progress.ts';
import { TestHost } from './testing.ts';

const PATIENTLY = { timeout: 60_000, interval: 500 };
let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(() => host.remove());
const saved = () =>
  JSON.parse(readFileSync(host.path('progress.json'), 'utf8')) as { chapters: Record<string, ChapterProgress> };
const done = { state: 'done', hints: 0, solutionShown: false };
async function importFile(content: object) {
  writeFileSync(host.path('export.json'), JSON.stringify(content));
  await host.ask('progress:import', { file: host.path('export.json') });
}

test('after an import and Catch up, the open step names a Pod that the cluster has', async () => {
  const chapter = 'scheduler';
  const open = () => host.ask('lab:open', { chapter });
  await open();
  const mine = saved().chapters[chapter]!.vars['APP']!;
  await host.kubectl('run', mine, '--image=nginx:1.27');
  await host.ask('lab:answer', { chapter, step: 'silence', answer: 'nothing' });
  await expect.poll(async () => (await open()).stepsDone, PATIENTLY).toBe(1);
  // The other computer drew another name, and is two steps further.
  const theirs = mine === 'web' ? 'blog' : 'web';
  const other = saved();
  other.chapters[chapter]!.vars['APP'] = theirs;
  Object.assign(other.chapters[chapter]!.steps, { 'idle-lease': done, 'bind-by-hand': done });
  await importFile(other);
  expect((await open()).setup.state).toBe('behind');
  await host.ask('lab:catch-up', { chapter, replay: true });
  await host.lab('component', 'start', 'kube-scheduler'); // the step's solution
  await host.lab('clock', 'skip', '60');
  const step = (await host.ask('lab:check', { chapter, step: 'repair' })).steps.find(({ id }) => id === 'repair')!;
  expect(step.state).toBe('done');
});

test('an import keeps the incidents that scored here', async () => {
  const chapter = 'find-the-fault';
  const steps = { reproduce: done, 'first-no': done, repair: done };
  const unaided = { ...done, isRight: true };
  const helped = { ...done, isRight: true, hints: 3, solutionShown: true };
  const file = (entry: object) => ({ version: 2, chapters: { [chapter]: { outline: 'today', ...entry } } });
  // Here: a second play, with two of three solved without help. The export: this learner's first play.
  const own = {
    steps: { ...steps, 'shift-1': unaided, 'shift-2': unaided },
    drawn: { shift: ['wrong-port', 'wrong-host', 'too-hungry'] },
    scored: { shift: [] },
  };
  writeFileSync(host.path('progress.json'), JSON.stringify(file(own)));
  await importFile(
    file({
      steps: { ...steps, 'shift-1': helped, 'shift-2': helped, 'shift-3': helped },
      drawn: { shift: ['unknown-tag', 'stray-pod', 'never-ready'] },
    }),
  );
  const { drawn, steps: after } = saved().chapters[chapter]!;
  expect(drawn).toEqual(own.drawn);
  expect(after).toMatchObject(own.steps);
});

test('Reset step does not erase the help that an incident has had', async () => {
  const chapter = 'find-the-fault';
  const sample = path.join(import.meta.dirname, '../../workspaces/samples/743c4ee-data.tar.br');
  execFileSync('tar', ['xf', '-'], { cwd: host.data, input: brotliDecompressSync(readFileSync(sample)) });
  const open = () => host.ask('lab:open', { chapter });
  await open();
  await host.ask('lab:skip', { chapter, step: 'shift-2' });
  await host.ask('lab:reach', { chapter, step: 'shift-3' });
  const step = 'shift-3';
  await host.ask('lab:hint', { chapter, step });
  await host.ask('lab:hint', { chapter, step });
  await host.ask('lab:solution', { chapter, step });
  await host.ask('lab:reset', { chapter, step });
  expect((await open()).drills[0]!.calls[2]!.wasHelped).toBe(true);
  // The skip has shown the cause of the second incident. The first was solved without help.
  await host.ask('lab:reset', { chapter, step: 'shift-1' });
  const { steps } = saved().chapters[chapter]!;
  expect([steps['shift-1'], steps['shift-2'], steps[step]]).toMatchObject([
    { state: 'open', hints: 0 },
    { state: 'open', hints: 1 },
    { state: 'open', hints: 3, solutionShown: false },
  ]);
});
