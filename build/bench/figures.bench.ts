// What figures add to opening a chapter. Copies of the chapter with the most figures are opened in turn, with them and without.
//
// It compares the medians of nine openings each, and also prints the processor time within both waits.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { main, median, rounded } from './measure.ts';
import { costOfOpening, type Cost } from './opening.ts';
import { withApp } from './window.ts';

const CHAPTER = 'labs/022-placement';
const FIGURE = /^::figure\{.*/gm;
const PAIRS = 9;
/** By then the templates are built. */
const CALM_AFTER_MS = 15_000;

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-bench-figures-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/** Each copy is opened once, so that every opening starts a new cluster. */
function writeCopy(id: string, text: string): void {
  cpSync(CHAPTER, path.join(folder, id), { recursive: true });
  writeFileSync(path.join(folder, id, 'chapter.md'), text.replace(/^id: .*/m, `id: ${id}`));
}

main(() => {
  const text = readFileSync(path.join(CHAPTER, 'chapter.md'), 'utf8');
  const figureCount = text.match(FIGURE)!.length;
  for (let pair = 0; pair < PAIRS; pair++) {
    writeCopy(`with-${pair}`, text);
    writeCopy(`without-${pair}`, text.replaceAll(FIGURE, ''));
  }
  return withApp(async (open) => {
    const { page } = open.window;
    await page.evaluate(`orrery.request('lab:open-folder', ${JSON.stringify({ folder })})`);
    await sleep(CALM_AFTER_MS);
    const costs = { with: [] as Cost[], without: [] as Cost[] };
    for (let pair = 0; pair < PAIRS; pair++) {
      for (const way of ['with', 'without'] as const) {
        costs[way].push(await costOfOpening(open.app, `${way}-${pair}`));
        await expect(page.locator('.lesson-figure')).toHaveCount(way === 'with' ? figureCount : 0, { timeout: 30_000 });
      }
    }
    const typical = (way: keyof typeof costs, unit: keyof Cost): number => median(costs[way].map((cost) => cost[unit]));
    const figures: Record<string, number> = {};
    for (const unit of ['Ms', 'ClusterCpuMs', 'WindowCpuMs'] as const) {
      for (const way of ['with', 'without'] as const) figures[`${way}Figures${unit}`] = rounded(typical(way, unit), 0);
    }
    return { ...figures, addedPercent: rounded((typical('with', 'Ms') / typical('without', 'Ms') - 1) * 100, 0) };
  });
});
