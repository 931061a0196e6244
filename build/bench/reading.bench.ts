// An open chapter: how soon a step ticks, and what reading costs a battery, with the window shown and hidden.
//
// It waits as a reader would before it times the tick. Then it opens `two-halves` again, waits until the templates and figures
// are built and their garbage is freed, and samples it for 30 s shown and 30 s hidden, while its cluster keeps running.
import { setTimeout as sleep } from 'node:timers/promises';
import { withBareApp, type AskMain } from './bare-app.ts';
import { cpuSeconds, main, now, RESTED_AFTER_MS, rounded } from './measure.ts';
import { READING_MS, timeTick } from './tick.ts';
import { withApp } from './window.ts';

const AWAIT_WARM_UP = `electron.BrowserWindow.getAllWindows()[0].webContents
  .executeJavaScript("orrery.request('workspace:warm-up', { scope: 'all' })")`;
/** Nodes report every ten seconds. */
const SAMPLE_MS = 30_000;

/** @returns the share of one core that the named processes used, or all of them */
async function sampleCpu(askMain: AskMain): Promise<(...names: string[]) => number> {
  const processes = (await askMain('electron.app.getAppMetrics()')) as { pid: number; name?: string; type: string }[];
  const before = processes.map(({ pid, name, type }) => ({ pid, name: name ?? type, seconds: cpuSeconds(pid) }));
  const startedAt = now();
  await sleep(SAMPLE_MS);
  const elapsed = (now() - startedAt) / 1_000;
  const used = before.map(({ pid, name, seconds }) => ({ name, share: (cpuSeconds(pid) - seconds) / elapsed }));
  return (...names) => {
    const counted = used.filter(({ name }) => names.length === 0 || names.includes(name));
    return rounded(100 * counted.reduce((sum, { share }) => sum + share, 0));
  };
}

main(async () => {
  const tickMs = await withApp((open) => sleep(READING_MS).then(() => timeTick(open)));
  // Under Playwright, a page always takes itself for visible.
  return withBareApp(async (_pids, askMain) => {
    await askMain(AWAIT_WARM_UP);
    await sleep(RESTED_AFTER_MS);
    const shown = await sampleCpu(askMain);
    await askMain('electron.BrowserWindow.getAllWindows()[0].hide()');
    const hidden = await sampleCpu(askMain);
    return {
      tickMs: rounded(tickMs, 0),
      idleCpuPercent: shown(),
      idleClusterCpuPercent: shown('Orrery cluster'),
      idleWindowCpuPercent: shown('Tab', 'GPU'),
      hiddenCpuPercent: hidden(),
      hiddenWindowCpuPercent: hidden('Tab', 'GPU'),
    };
  }, 'two-halves');
});
