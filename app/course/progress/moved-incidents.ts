// An incident's progress is saved by its place in the draw. When a drill changes, it follows the incident itself.
import type { Chapter, Drill } from '../../contracts/lab/index.ts';
import type { ChapterProgress, StepProgress } from './progress.ts';

export interface Incident {
  readonly id: string;
  readonly progress: StepProgress | undefined;
}

export const stepAt = (drill: string, index: number): string => `${drill}-${index + 1}`;

const isInPool = ({ pool }: Drill, { id }: Incident): boolean => pool.some((call) => call.id === id);

export const isSolved = ({ progress }: Incident): boolean => progress?.state === 'done';

export const incidentsOf = (drill: string, { drawn, steps }: ChapterProgress): Incident[] =>
  (drawn[drill] ?? []).map((id, index) => ({ id, progress: steps[stepAt(drill, index)] }));

/** Makes these the beginning of the draw. The rest is drawn when the chapter opens. */
function withDraw(drill: string, incidents: readonly Incident[], saved: ChapterProgress): ChapterProgress {
  const steps = { ...saved.steps };
  for (const index of incidentsOf(drill, saved).keys()) delete steps[stepAt(drill, index)];
  for (const [index, { progress }] of incidents.entries()) if (progress) steps[stepAt(drill, index)] = progress;
  return { ...saved, steps, drawn: { ...saved.drawn, [drill]: incidents.map(({ id }) => id) } };
}

/** Closes the gaps that incidents leave when they are no longer in their drill. */
export function withRemainingIncidents({ drills }: Chapter, saved: ChapterProgress): ChapterProgress {
  return drills.reduce((progress, drill) => {
    const before = incidentsOf(drill.id, progress);
    const remaining = before.filter((one) => isInPool(drill, one)).slice(0, drill.take);
    if (remaining.length === before.length) return progress;
    const redrawn = before.flatMap((one, index) => (one === remaining[index] ? [] : stepAt(drill.id, index)));
    const after = withDraw(drill.id, remaining, progress);
    return {
      ...after,
      redrawn: [...new Set([...(progress.redrawn ?? []), ...redrawn])],
      finishedWith: progress.finishedWith?.filter((id) => id in after.steps || !redrawn.includes(id)),
    };
  }, saved);
}

/**
 * The first progress of a chapter that now has incidents which the learner solved in another.
 * @returns undefined if it has none of them
 */
export function inheritedIncidents(heir: Chapter, from: Chapter, saved: ChapterProgress): ChapterProgress | undefined {
  const hasLeft = (incident: Incident): boolean => !from.drills.some((drill) => isInPool(drill, incident));
  const moved = Object.keys(saved.drawn).flatMap((drill) => incidentsOf(drill, saved).filter(isSolved).filter(hasLeft));
  const drill = heir.drills.find((one) => moved.some((incident) => isInPool(one, incident)));
  if (!drill) return undefined;
  const incidents = moved.filter((incident) => isInPool(drill, incident)).slice(0, drill.take);
  const solved = incidents.map((_, index) => stepAt(drill.id, index));
  // The steps that lead up to the drill lie behind this learner.
  const passed: StepProgress = { state: 'skipped', isNew: true, hints: 0, solutionShown: false };
  const steps = Object.fromEntries(heir.steps.map(({ id }) => [id, passed]));
  return {
    ...withDraw(drill.id, incidents, { vars: saved.vars, steps, quiz: {}, predictions: {}, drawn: {} }),
    redrawn: solved,
    finishedWith: saved.finishedWith && solved,
  };
}
