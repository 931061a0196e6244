import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadChapter } from '../../course/loader/loader.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => {
  vi.restoreAllMocks();
  return bench.dispose();
});

const LABS = path.join(import.meta.dirname, '../../../labs');

// Their later steps act on what the learner makes in the earlier ones.
it.each(['041-keep-the-shop-up', '044-a-control-plane-that-survives'])(
  'every step of %s can be skipped, and the learner is told what is missing',

  async (folder) => {
    const notices = vi.spyOn(console, 'error').mockReturnValue();
    const run = await bench.open(loadChapter(path.join(LABS, folder)));
    for (const step of run.chapter.steps) expect((await run.skip(step.id)).setup, step.id).toEqual({ state: 'ready' });
    expect(notices).toHaveBeenCalledWith(expect.stringContaining('This step builds on steps that you skipped'));
  },
);
