import { expect, it } from 'vitest';
import { OPEN_GATE } from './assistance.ts';
import type { LabContext } from './command.ts';
import { runLabCommand } from './lab-command.ts';

const withTime = (time: unknown) => ({ cluster: { capability: () => time }, gate: OPEN_GATE }) as unknown as LabContext;
const cluster = (aheadMs: number) => withTime({ state: { now: Date.now() + aheadMs, paused: false, speed: 1 } });

it.each([
  ['as you', 0, /1×\n$/],
  ['further on', 3_725_000, / {2}\(1h2m5s ahead of your own clock\)\n$/],
  ['gone back', -60_000, / {2}\(1m behind your own clock\)\n$/],
])('says what time it is in a cluster that is %s', async (_, aheadMs, words) => {
  expect(await runLabCommand(['clock'], cluster(aheadMs))).toEqual({
    code: 0,
    output: expect.stringMatching(words) as string,
  });
});

it('skips a bounded number of seconds', async () => {
  const skipped: number[] = [];
  const context = withTime({ state: { now: Date.now(), speed: 1 }, advance: (ms: number) => skipped.push(ms) });
  const codes = [];
  for (const seconds of ['0.25', '600s', '1m30s', '1h', '3601', '1h1s', '0', '-1', 'soon', '5ms', ''])
    codes.push((await runLabCommand(['clock', 'skip', seconds], context)).code);
  expect(codes).toEqual([0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1]);
  const hourByMinutes = Array.from({ length: 60 }, () => 60_000);
  expect(skipped).toEqual([250, 600_000, 90_000, ...hourByMinutes]);
});

it.each([['clock'], ['clock', 'speed', '20'], ['clock', 'pause']])(
  'says of a real cluster, asked for %s %s %s, that its time is real',
  async (...argv) => {
    const real = withTime(undefined);
    expect(await runLabCommand(argv, real)).toEqual({
      code: 0,
      output: expect.stringMatching(/Z {2}1× {2}\(the time of this cluster is real/) as string,
    });
    expect(await runLabCommand(['clock', 'speed', 'fast'], real)).toMatchObject({ code: 1 });
  },
);

it.each([
  [['--help'], 0],
  [[], 0],
  [['back', '--help'], 0],
  [['nonsense'], 2],
])('answers %j with how it is used', async (argv, code) => {
  expect(await runLabCommand(argv, cluster(0))).toEqual({
    code,
    output: expect.stringContaining('lab back TO') as string,
  });
});

it.each(['image --help', 'help image', 'image build -h'])('answers "%s" with that subcommand only', async (line) => {
  const { output } = await runLabCommand(line.split(' '), cluster(0));
  expect(output).toContain('--build-arg');
  expect(output).toContain('lab image list');
  expect(output).not.toContain('lab clock');
});
