// What one small write costs beside 0, 10 and 100 MB of other data on the same node: from the start of a command that appends
// a line to a file, until that line is on the computer's disk. The large file is the one that gets every second line.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RealClock } from '../../app/base/clock/index.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { openDataFolder } from '../../app/sim/durability/data-folder.ts';
import { readPosition } from '../../app/sim/durability/saved-position.ts';
import { main, median, now, rounded, timed, type Figures } from './measure.ts';

const START = Date.UTC(2026, 0, 1);
const MEGABYTE = 1e6;
const WRITES = 200;

async function measure(megabytes: number): Promise<Figures> {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-bench-'));
  const data = openDataFolder(folder, { clock: new RealClock(), startAt: START });
  const { timeline } = data;
  const cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 1, paused: true, startAt: START, timeline });
  const { machine } = cluster.nodes[1]!;

  async function appendLine(count: number): Promise<number> {
    const startedAt = now();
    const file = count % 2 === 0 ? '/opt/large' : '/opt/small';
    await machine.shell({ command: ['sh', '-c', `echo line ${count} >> ${file}`], tty: false }).exit;
    await timeline.whenSafe();
    return now() - startedAt;
  }

  async function appendLines(): Promise<number[]> {
    const times: number[] = [];
    for (let count = 0; count < WRITES; count++) times.push(await appendLine(count));
    return times;
  }

  try {
    await cluster.clock.advance(20_000);
    for (let count = 0; count < megabytes; count++) machine.files.write('/opt/large', randomBytes(MEGABYTE), true);
    // The first round stores the large file, and lets the log begin the segment that this makes due.
    await appendLines();
    const before = readPosition(folder)!;
    const { result: times, cpuMs } = await timed(appendLines);
    const after = readPosition(folder)!;
    if (after.segment !== before.segment) throw new Error('the small writes began a new segment');
    return {
      [`write${megabytes}Ms`]: rounded(median(times), 2),
      [`write${megabytes}CpuMs`]: rounded(cpuMs / WRITES, 2),
      [`write${megabytes}Bytes`]: rounded((after.size - before.size) / WRITES, 0),
    };
  } finally {
    await cluster.close();
    await data.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

main(async () => {
  // Otherwise the first size would pay for compiling the code.
  await measure(0);
  const figures = { ...(await measure(0)), ...(await measure(10)), ...(await measure(100)) };
  const growth = (unit: string): number => rounded(figures[`write100${unit}`]! / figures[`write0${unit}`]!);
  return { ...figures, timeGrowthTimes: growth('Ms'), savedGrowthTimes: growth('Bytes') };
});
