import { expect, test, vi } from 'vitest';
import type { Flag } from '../../contracts/explain/diagnosis.ts';
import { sharedTones } from './shared-tones.ts';

const AMBER: Flag = { object: { kind: 'Pod', name: 'web' }, tone: 'warning', brief: 'logs errors', summary: '1 s ago' };

function host(costMs: number) {
  const state = { time: 0, version: 1, verdict: 'allow', flags: [] as Flag[] };
  const tones = vi.fn(() => {
    state.time += costMs;
    return Promise.resolve({ flags: state.flags, problems: [], marks: [] });
  });
  const objects = {
    sync: () => Promise.resolve(),
    get version() {
      return state.version;
    },
  };
  const push = vi.fn();
  const clock = { now: () => state.time };
  const context = { explanations: { objects, why: { tones } }, gate: { verdict: () => state.verdict }, clock, push };
  return { state, tones, push, ask: () => sharedTones(context as never)() };
}

test('views that ask together share one answer, until an object changes or time passes', async () => {
  const { state, tones, ask } = host(99);
  await Promise.all([ask(), ask()]);
  await ask();
  expect(tones).toHaveBeenCalledTimes(1);
  state.version++;
  await ask();
  state.time += 250;
  await ask();
  expect(tones).toHaveBeenCalledTimes(3);
});

test('a costly answer is repeated for eight times its cost', async () => {
  const { state, tones, ask } = host(300);
  await ask();
  state.version++;
  state.time += 2_399;
  await ask();
  expect(tones).toHaveBeenCalledTimes(1);
  state.time += 1;
  await ask();
  expect(tones).toHaveBeenCalledTimes(2);
});

test('the window is told when a tone changes, and not when only its words do', async () => {
  const { state, push, ask } = host(0);
  for (const flags of [[], [AMBER], [{ ...AMBER, summary: '2 s ago' }]]) {
    Object.assign(state, { flags, time: state.time + 1_000 });
    await ask();
  }
  expect(push.mock.calls).toEqual([['why:tones-changed', undefined]]);
});

test('a drill gets no tones, also if they are known', async () => {
  const { state, ask } = host(0);
  state.flags = [AMBER];
  expect((await ask()).flags).toEqual([AMBER]);
  state.verdict = 'counts-as-help';
  expect((await ask()).flags).toEqual([]);
});
