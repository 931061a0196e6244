import type { Cluster } from '../cluster/cluster.ts';
import type { Block, Step } from '../contracts/lab/index.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { htmlOfText } from './loader/text.ts';

/** The chapter on this provider: a real cluster gets a note for each step that needs the simulator, and no such incident. */
export function chapterOn(provider: Cluster['provider'], loaded: LoadedChapter): LoadedChapter {
  const { chapter, blocks } = loaded;
  const omitted = new Map(chapter.steps.filter((step) => step.whySimulatorOnly).map((step) => [step.id, step]));
  if (provider === 'sim') return loaded;

  const remainingNeeds = (needs: readonly string[]): string[] => [
    ...new Set(needs.flatMap((id) => (omitted.has(id) ? remainingNeeds(omitted.get(id)!.needs) : [id]))),
  ];
  const steps = chapter.steps
    .filter(({ id }) => !omitted.has(id))
    .map((step) => ({ ...step, needs: remainingNeeds(step.needs) }));
  const drills = chapter.drills.map((drill) => {
    const pool = drill.pool.filter(({ whySimulatorOnly }) => !whySimulatorOnly);
    return { ...drill, pool, take: Math.min(drill.take, pool.length), needs: remainingNeeds(drill.needs) };
  });
  const remainingBlocks = blocks.flatMap((block): Block[] => {
    if (block.isSimulatorOnly) return [];
    const step = 'step' in block ? omitted.get(block.step) : undefined;
    if (!step) return [block];
    return block.type === 'task' ? [noteFor(step)] : [];
  });
  return { ...loaded, chapter: { ...chapter, steps, drills }, blocks: remainingBlocks };
}

function noteFor({ id, title = id, whySimulatorOnly = '' }: Step): Block {
  const note = `> The step **${title}** runs only on the simulated cluster. ${whySimulatorOnly}`;
  return { type: 'html', html: htmlOfText(note) };
}
