// Compares the incidents of two records of one chapter by their ids, because each record has its own draw.
import { earnedPoint, helpSoFar } from './incident-help.ts';
import { incidentsOf, isSolved, stepAt, type Incident } from './moved-incidents.ts';
import type { ChapterProgress, StepProgress } from './progress.ts';

const NOT_BEGUN: StepProgress = { state: 'open', hints: 0, solutionShown: false };

const hasPoint = ({ progress }: Incident): boolean => earnedPoint(progress);

/** The incidents that scored in this play or an earlier one. */
function pointsOf(drill: string, record: ChapterProgress): string[] {
  const inThisPlay = incidentsOf(drill, record).filter(hasPoint);
  return [...(record.scored?.[drill] ?? []), ...inThisPlay.map(({ id }) => id)];
}

/** Whether `own` has solved an incident that `other` has not solved, or only with more help. */
export function hasUnmatchedIncident(drill: string, own: ChapterProgress, other: ChapterProgress): boolean {
  const solvedThere = incidentsOf(drill, other).filter(isSolved);
  const isMatched = (one: Incident): boolean =>
    solvedThere.some((there) => there.id === one.id && (hasPoint(there) || !hasPoint(one)));
  return !incidentsOf(drill, own).filter(isSolved).every(isMatched);
}

/** The points with which the next play begins. A miss in this play costs an earlier point, but not an imported one. */
export function lastingPoints(drill: string, record: ChapterProgress): string[] {
  const missed = incidentsOf(drill, record).flatMap((one) => (hasPoint(one) ? [] : one.id));
  const lasts = (id: string): boolean => !missed.includes(id) || !!record.importedPoints?.[drill]?.includes(id);
  return [...new Set(pointsOf(drill, record))].filter(lasts);
}

/** Gives `kept` the points of `source`, so that those which would outlast Play again there do so here. */
export function withPointsOf(source: ChapterProgress, kept: ChapterProgress): ChapterProgress {
  const withAll = withMissing('scored', pointsOf, source, kept);
  return withMissing('importedPoints', lastingPoints, source, withAll);
}

/** Lists under `field` the incidents that `read` finds in `source` and not in `kept`. */
function withMissing(
  field: 'scored' | 'importedPoints',
  read: typeof pointsOf,
  source: ChapterProgress,
  kept: ChapterProgress,
): ChapterProgress {
  const lists = { ...kept[field] };
  for (const drill of Object.keys({ ...source.drawn, ...source.scored })) {
    const missing = read(drill, source).filter((id) => !read(drill, kept).includes(id));
    if (missing.length > 0) lists[drill] = [...new Set([...(lists[drill] ?? []), ...missing])];
  }
  return Object.keys(lists).length > 0 ? { ...kept, [field]: lists } : kept;
}

/** An incident that is still to be solved keeps the help that it had in `source`. */
export function withHelpOf(source: ChapterProgress, kept: ChapterProgress): ChapterProgress {
  const steps = { ...kept.steps };
  for (const drill of Object.keys(kept.drawn)) {
    for (const [index, { id, progress = NOT_BEGUN }] of incidentsOf(drill, kept).entries()) {
      const before = incidentsOf(drill, source).find((one) => one.id === id)?.progress;
      const { hints } = helpSoFar(before ?? NOT_BEGUN);
      const hasLostHelp = progress.state === 'open' && progress.hints < hints;
      if (hasLostHelp) steps[stepAt(drill, index)] = { ...progress, hints };
    }
  }
  return { ...kept, steps };
}
