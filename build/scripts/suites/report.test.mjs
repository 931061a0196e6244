import { expect, it } from 'vitest';
import { flagsToRepeat } from './repeat.mjs';
import { runSuites } from './report.mjs';

async function report(...runs) {
  const lines = [];
  const isGreen = await runSuites(
    runs.map((run) => ({ name: 'suite', run })),
    (line) => lines.push(line),
  );
  return { isGreen, lines };
}

it('ends with one line for each thing that skipped tests need', async () => {
  const recorded = Array.from({ length: 140 }, (_, index) => `app/sim/facts/requests.test.ts: request ${index}`);
  const { isGreen, lines } = await report(
    async () => ({ passed: 2, failed: 0, skipped: ['app/a.test.ts: links', 'chapters on kind (needs Docker)'] }),
    async () => ({ passed: 0, failed: 0, skipped: recorded }),
  );
  expect(isGreen).toBe(true);
  expect(lines.slice(-5)).toEqual([
    'Skipped, and listed in .cache/skipped.log:',
    '   140  for lack of audit logs in ORRERY_RECORDINGS',
    '     1  for lack of Docker',
    '     1  for other reasons',
    '2 passed, 0 failed, 142 skipped',
  ]);
});

it('fails a suite that throws or runs nothing, and goes on', async () => {
  const { isGreen, lines } = await report(
    () => Promise.reject(new Error('no report')),
    async () => ({ passed: 0, failed: 0 }),
    async () => ({ passed: 1, failed: 0 }),
  );
  expect(isGreen).toBe(false);
  expect(lines.at(-1)).toBe('1 passed, 2 failed, 0 skipped');
});

it('names the tests that failed at the end', async () => {
  const { lines } = await report(async () => ({ passed: 1, failed: 1, failures: ['app/a.test.ts: links'] }));
  expect(lines.at(-3)).toBe('Failed: app/a.test.ts: links');
});

it('keeps cached proofs out of the last line', async () => {
  const { isGreen, lines } = await report(async () => ({ passed: 0, failed: 0, cached: 3 }));
  expect(isGreen).toBe(true);
  expect(lines.at(-2)).toMatch(/^3 cached/);
  expect(lines.at(-1)).toBe('0 passed, 0 failed, 0 skipped');
});

it('runs lanes side by side, and reports a failure while another lane still runs', async () => {
  const lines = [];
  const recorded = [];
  let endSlow;
  const passes = async () => ({ passed: 1, failed: 0 });
  const run = runSuites(
    [
      { name: 'slow', lane: 'a', run: () => new Promise((resolve) => (endSlow = resolve)).then(passes) },
      { name: 'same lane', lane: 'a', run: passes },
      { name: 'broken', lane: 'b', after: ['not chosen'], run: async () => ({ passed: 0, failed: 1, output: 'why' }) },
      { name: 'waits', lane: 'b', after: ['same lane'], run: passes },
    ],
    (line) => lines.push(line),
    ({ name }) => recorded.push(name),
  );
  await expect.poll(() => lines).toContain('why');
  expect(recorded).toEqual(['broken']);
  endSlow();
  expect(await run).toBe(false);
  expect(recorded).toEqual(['broken', 'slow', 'same lane', 'waits']);
  expect(lines.slice(-2)).toEqual([
    'To repeat what failed: npm test -- --only broken',
    '3 passed, 1 failed, 0 skipped',
  ]);
});

it('repeats a failure with every flag that chose its tests', async () => {
  const lines = [];
  const flags = flagsToRepeat({ all: true, only: 'unit,sweep', seed: '7', shard: '1/2' });
  const sweep = { name: 'sweep', run: async () => ({ passed: 0, failed: 1 }) };
  await runSuites([sweep], (line) => lines.push(line), undefined, flags);
  expect(lines).toContain('To repeat what failed: npm test -- --all --seed 7 --shard 1/2 --only sweep');
});
