// Play again gives one drill a new draw on a fresh cluster, and keeps the rest of the chapter's progress.
import { OrreryError } from '../base/errors/index.ts';
import type { Chapter } from '../contracts/lab/index.ts';
import { incidentStepIds } from './drills.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { lastingPoints } from './progress/merged-incidents.ts';
import type { ChapterProgress } from './progress/progress.ts';

export function progressForNextPlay(
  { chapter, blocks }: Pick<LoadedChapter, 'chapter' | 'blocks'>,
  drillId: string,
  progress: ChapterProgress,
): ChapterProgress {
  const drill = chapter.drills.find(({ id }) => id === drillId);
  if (!drill) throw new OrreryError('no-step', `Chapter ${chapter.id} has no incidents named ${drillId}.`);
  const reopened = incidentStepIds(drill);
  const place = blocks.findIndex((block) => block.type === 'drill' && block.drill === drill.id);
  return {
    ...progress,
    // An app's name would tell its fault.
    vars: {},
    steps: Object.fromEntries(Object.entries(progress.steps).filter(([id]) => !reopened.includes(id))),
    drawn: { ...progress.drawn, [drill.id]: [] },
    scored: { ...progress.scored, [drill.id]: lastingPoints(drill.id, progress) },
    ...(progress.importedPoints && { importedPoints: { ...progress.importedPoints, [drill.id]: [] } }),
    position: Math.max(0, place),
  };
}

/** The step with which a further play is about to begin. Incidents need none of the work of the steps before them. */
export function startOfNextPlay({ drills }: Chapter, { steps, scored }: ChapterProgress): string | undefined {
  const isOpen = (id: string): boolean => (steps[id]?.state ?? 'open') === 'open';
  const drill = drills.find((one) => scored?.[one.id] && !one.needs.some(isOpen) && incidentStepIds(one).every(isOpen));
  return drill && incidentStepIds(drill)[0];
}
