// Compares the simulated Redis with a real Redis 7.4, and prints each command whose reply differs:
//   npx tsx app/sim/images/redis/comparison/record.ts PATH/TO/redis-server [FIRST_SEED [SESSIONS]]
// Without a seed it rewrites the recording that the tests use.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { generateSession } from './generator.ts';
import { RealServer } from './real-server.ts';
import { commandsOf, digest, play, playSimulated, REFUSED } from './testing.ts';

const RECORDED_SESSIONS = 40;
/** Real servers mostly wait for keys to expire. */
const AT_ONCE = 10;

const [program = 'redis-server', firstSeed, sessions = RECORDED_SESSIONS] = process.argv.slice(2);
const totals = { commands: 0, refused: 0, differing: 0 };

/** @returns the session's line of the recording */
async function compare(seed: number, ours: readonly string[]): Promise<string> {
  const { options, steps } = generateSession(seed);
  const commands = commandsOf(steps);
  // What the simulator refused must not change the real data either. An unknown command also aborts a transaction.
  const sent = steps.map((step) =>
    typeof step !== 'string' && ours[commands.indexOf(step)] === REFUSED ? ['refused'] : step,
  );
  const server = new RealServer(program, options);
  const real = await play(server, sent).finally(() => server.remove());
  for (const [index, reply] of ours.entries()) {
    totals.commands++;
    if (reply === REFUSED) totals.refused++;
    if (reply === REFUSED || reply === real[index]) continue;
    totals.differing++;
    process.stdout.write(
      `${seed}/${index} ${JSON.stringify(commands[index])}\n  real ${real[index]}\n  ours ${reply}\n`,
    );
  }
  return ours.map((reply, index) => digest(reply === REFUSED ? reply : real[index]!)).join('');
}

const seeds = Array.from({ length: Number(sessions) }, (_, index) => Number(firstSeed ?? 0) + index);
const lines: string[] = [];
while (seeds.length > 0) {
  const played: [number, string[]][] = [];
  for (const seed of seeds.splice(0, AT_ONCE)) played.push([seed, await playSimulated(generateSession(seed))]);
  lines.push(...(await Promise.all(played.map(([seed, ours]) => compare(seed, ours)))));
}
process.stdout.write(`${totals.commands} commands: ${totals.differing} differ, ${totals.refused} are not simulated\n`);
if (firstSeed === undefined) writeFileSync(path.join(import.meta.dirname, 'recording.txt'), `${lines.join('\n')}\n`);
process.exitCode = totals.differing > 0 ? 1 : 0;
