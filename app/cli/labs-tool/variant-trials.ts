import type { DrawnTask } from '../../practice/index.ts';
import type { Bench } from './bench.ts';

export interface VariantTrial {
  readonly title: string;
  /** @throws its complaint */
  readonly play: () => Promise<void>;
}

/** Sets a task or a rep up once, and plays each trial from that state. */
export async function* playTrials(
  drawn: DrawnTask,
  bench: Bench,
  trials: readonly VariantTrial[],
): AsyncIterable<string> {
  await bench.openTask(drawn);
  for (const [position, { title, play }] of trials.entries()) {
    if (position > 0) await bench.rewindTask();
    try {
      await play();
    } catch (error) {
      yield `${title}, seed ${drawn.seed}: ${(error as Error).message}`;
    }
  }
}
