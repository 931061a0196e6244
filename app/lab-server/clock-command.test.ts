import { expect, test } from 'vitest';
import { clockCommand } from './clock-command.ts';
import type { LabContext } from './command.ts';

async function skip(text: string, interruptAtMs = Infinity) {
  const gone = new AbortController();
  const state = { now: 0, paused: true, speed: 1 };
  const advance = (ms: number) => {
    state.now += ms;
    if (state.now >= interruptAtMs) gone.abort();
    return Promise.resolve();
  };
  const progress: string[] = [];
  const caller = { signal: gone.signal, showProgress: (line: string) => void progress.push(line) };
  const cluster = { capability: () => ({ state, advance }) };
  await clockCommand.run(['skip', text], { cluster, caller } as unknown as LabContext);
  return { seconds: state.now / 1_000, lastProgress: progress.at(-1) };
}

test('a long skip shows its progress, and a short one does not', async () => {
  expect(await skip('20m30s')).toEqual({ seconds: 1_230, lastProgress: 'Skipped 20 of 21 minutes' });
  expect(await skip('90')).toEqual({ seconds: 90, lastProgress: undefined });
});

test('a long skip ends when its caller has gone', async () => {
  expect(await skip('1h', 180_000)).toMatchObject({ seconds: 180 });
});
