// What a learner waits for in the real window: opening a chapter or task, returning, and a tick. And whether memory stays
// flat while every chapter is opened.
//
// It first waits on Home while the templates of new clusters are built, without which a chapter opens about a second later.
// It also names the three slowest chapters and tasks. Memory is the resident size of all processes, against that right after
// the first chapter opened. `memoryGrowthPercent` is taken as the last chapter opens, when up to four closed ones have not
// been freed yet. `restedGrowthPercent` is taken after some reading, and shows what the closed chapters really left.
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { TaskLibrary } from '../../app/practice/tasks/library.ts';
import { timeFirstOpenings } from './first-open.ts';
import { main, median, RESTED_AFTER_MS, rounded, rssMb } from './measure.ts';
import { timeOpening } from './opening.ts';
import { READING_MS, timeTick } from './tick.ts';
import { withApp, type OpenApp } from './window.ts';

const FIRST_CHAPTER = 'two-halves';
const CHALLENGES = readdirSync('labs/challenges').map((name) => `build-${name}`);
const RETURNS = 5;

async function memoryMb({ app }: OpenApp, only?: string): Promise<number> {
  const processes = await app.evaluate((electron) => electron.app.getAppMetrics());
  const counted = processes.filter(({ name, type }) => !only || (name ?? type) === only);
  return counted.reduce((sum, { pid }) => sum + rssMb(pid), 0);
}

function tellSlowest(waits: ReadonlyMap<string, number>): void {
  const slowest = [...waits].toSorted(([, a], [, b]) => b - a).slice(0, 3);
  process.stderr.write(`Slowest to open: ${slowest.map(([id, ms]) => `${id} ${rounded(ms, 0)} ms`).join(', ')}\n`);
}

main(async () => {
  const { beginMs, continueMs } = await timeFirstOpenings();
  return withApp(async (open) => {
    const { page } = open.window;
    const firstMb = await memoryMb(open);
    await sleep(READING_MS);
    const tickMs = await timeTick(open);
    await page.keyboard.press('ControlOrMeta+Shift+H');
    const ids = await page
      .locator('.home [data-workspace]')
      .evaluateAll((rows) => rows.map((row) => row.dataset['workspace']!));
    const others = ids.filter((id) => id !== FIRST_CHAPTER && !CHALLENGES.includes(id) && !id.startsWith('playground'));
    const opens = new Map<string, number>();
    for (const id of others) opens.set(id, await timeOpening(open, id));
    tellSlowest(opens);
    const lastMb = await memoryMb(open);
    const clusterMb = await memoryMb(open, 'Orrery cluster');
    const windowMb = await memoryMb(open, 'Tab');
    await sleep(RESTED_AFTER_MS);
    const restedMb = await memoryMb(open);
    const restedWindowMb = await memoryMb(open, 'Tab');
    const returns: number[] = [];
    for (const id of others.slice(0, RETURNS)) returns.push(await timeOpening(open, id));
    const taskOpens = new Map<string, number>();
    for (const { id, title } of new TaskLibrary('labs').summaries)
      taskOpens.set(id, await timeOpening(open, id, title));
    tellSlowest(taskOpens);
    return {
      beginMs: rounded(beginMs, 0),
      continueMs: rounded(continueMs, 0),
      openMs: rounded(median([...opens.values()]), 0),
      slowestOpenMs: rounded(Math.max(...opens.values()), 0),
      taskOpenMs: rounded(median([...taskOpens.values()]), 0),
      slowestTaskOpenMs: rounded(Math.max(...taskOpens.values()), 0),
      returnMs: rounded(median(returns), 0),
      tickMs: rounded(tickMs, 0),
      firstChapterMb: rounded(firstMb, 0),
      lastClusterMb: rounded(clusterMb, 0),
      lastWindowMb: rounded(windowMb, 0),
      restedWindowMb: rounded(restedWindowMb, 0),
      memoryGrowthPercent: rounded((lastMb / firstMb - 1) * 100, 0),
      restedGrowthPercent: rounded((restedMb / firstMb - 1) * 100, 0),
    };
  });
});
