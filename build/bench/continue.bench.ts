// Continuing a chapter after a start, and returning to it from another: the wait, and the processor time within it.
//
// Before it returns, it rests on the chapter's row on Home, which makes Orrery prepare that cluster; `workspaces` does not.
// The figures are the medians of five starts.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { launch } from '../../e2e/fixtures/app.ts';
import { main, median, rounded } from './measure.ts';
import { costOfOpening, type Cost } from './opening.ts';

const CHAPTER = 'first-app';
const OTHER_CHAPTER = 'path-of-apply';
const STARTS = 5;

async function oneStart(data: string): Promise<Record<'continue' | 'return', Cost>> {
  const app = await launch(data);
  try {
    const first = await costOfOpening(app, CHAPTER);
    await costOfOpening(app, OTHER_CHAPTER);
    return { continue: first, return: await costOfOpening(app, CHAPTER) };
  } finally {
    await app.close();
  }
}

main(async () => {
  const data = mkdtempSync(path.join(tmpdir(), 'orrery-bench-'));
  try {
    // This one creates the chapters' clusters.
    await oneStart(data);
    const starts = [];
    while (starts.length < STARTS) starts.push(await oneStart(data));
    const figures: Record<string, number> = {};
    for (const way of ['continue', 'return'] as const) {
      for (const unit of ['Ms', 'ClusterCpuMs', 'WindowCpuMs'] as const)
        figures[way + unit] = rounded(median(starts.map((start) => start[way][unit])), 0);
    }
    return figures;
  } finally {
    rmSync(data, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
});
