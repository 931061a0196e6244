import type { DrawnTask } from '../../practice/index.ts';
import type { Bench } from './bench.ts';
import { deleteWitnesses, witnessesOf } from './witness-proof.ts';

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

/** None for a task without witnesses, or on a real cluster. */
export function witnessTrials({ task }: DrawnTask, bench: Bench, solve: () => Promise<void>): VariantTrial[] {
  if (bench.cluster.provider !== 'sim' || witnessesOf(task).length === 0) return [];
  const play = async (): Promise<void> => {
    await solve();
    await deleteWitnesses(task, bench, () => bench.task.context());
  };
  return [{ title: 'deleted witnesses', play }];
}
