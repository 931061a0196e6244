// ORRERY_SCRIPTS=1000 ORRERY_SCRIPT_SEED=N tries more scripts, and others.
import { expect, it } from 'vitest';
import { SeededRandom } from '../../../base/clock/index.ts';
import { randomScript, type RandomScript } from './random-scripts.ts';
import { ScriptCluster } from './testing.ts';

const SCRIPTS_IN_A_CLUSTER = 50;
const FIRST_SEED = Number(process.env['ORRERY_SCRIPT_SEED'] ?? 0);
const SEEDS = Array.from(
  { length: Math.ceil(Number(process.env['ORRERY_SCRIPTS'] ?? SCRIPTS_IN_A_CLUSTER) / SCRIPTS_IN_A_CLUSTER) },
  (_, index) => FIRST_SEED + index * SCRIPTS_IN_A_CLUSTER,
);
const INTERRUPTIONS = 30;
const LONGEST_SCRIPT_MS = 3_600_000;

async function interrupt(played: ScriptCluster, random: SeededRandom): Promise<void> {
  const { clock, timeline } = played.cluster;
  const from = timeline.last.seq;
  // Now and then no time passes, as when the learner leaves a paused cluster.
  if (random.int(8) > 0) await clock.advance(random.int(5_000));
  if (random.int(2) === 0) await played.leave([0, 700, 86_400_000][random.int(3)]!);
  else await played.goBackTo(from + random.int(timeline.last.seq - from + 1));
}

async function play(scripts: readonly RandomScript[], random?: SeededRandom) {
  const played = await ScriptCluster.start(scripts);
  try {
    // No interruption may go back to before the Pods were created.
    await played.cluster.clock.advance(100);
    for (let count = 0; random && count < INTERRUPTIONS; count++) await interrupt(played, random);
    for (let ms = 0; ms < LONGEST_SCRIPT_MS && !(await played.hasEnded()); ms += 20_000)
      await played.cluster.clock.advance(20_000);
    const outcomes = [];
    for (const number of scripts.keys()) outcomes.push(await played.outcomeOf(number));
    return outcomes;
  } finally {
    await played.cluster.close();
  }
}

it.each(SEEDS)('scripts from seed %i end alike, however often their cluster is left or goes back', async (seed) => {
  const scripts = Array.from({ length: SCRIPTS_IN_A_CLUSTER }, (_, index) => randomScript(seed + index));
  const straight = await play(scripts);
  const interrupted = await play(scripts, new SeededRandom(seed));
  for (const [index, { shell, image, text }] of scripts.entries()) {
    const name = `seed ${seed + index}, ${shell} in ${image}:\n${text}\n`;
    expect.soft(straight[index]!.exitCode, name).toBeDefined();
    expect.soft(straight[index]!.stderr.join(''), name).not.toMatch(/syntax error|not simulated|not found/i);
    expect.soft(interrupted[index], name).toEqual(straight[index]);
  }
});
