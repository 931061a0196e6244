// Joins two records of one chapter, as after an import. Nothing that is done or answered on this computer is lost.
import { isStillNew } from './finished-chapter.ts';
import { hasUnmatchedIncident, withHelpOf, withPointsOf } from './merged-incidents.ts';
import { stepAt } from './moved-incidents.ts';
import type { ChapterProgress } from './progress.ts';

const doneSteps = ({ steps }: ChapterProgress): string[] =>
  Object.keys(steps).filter((id) => steps[id]?.state === 'done');

const placesOf = (drill: string, { drawn }: ChapterProgress): string[] =>
  (drawn[drill] ?? []).map((_, index) => stepAt(drill, index));

const incidentSteps = (progress: ChapterProgress): string[] =>
  Object.keys(progress.drawn).flatMap((drill) => placesOf(drill, progress));

const isUntouched = ({ steps, quiz, predictions, drawn, vars }: ChapterProgress): boolean =>
  [steps, quiz, predictions, drawn, vars].every((record) => Object.keys(record).length === 0);

const picked = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));

/** The further record, with the ticks and answers that only this computer has. */
function withOwnWork(further: ChapterProgress, own: ChapterProgress): ChapterProgress {
  const onlyOwn = doneSteps(own).filter((id) => further.steps[id]?.state !== 'done');
  // A tick belongs to the incident in its place, so a drill is taken whole from one record.
  const ownDrills = Object.keys(own.drawn).filter(
    (drill) => placesOf(drill, own).some((id) => onlyOwn.includes(id)) || hasUnmatchedIncident(drill, own, further),
  );
  const ownPlaces = ownDrills.flatMap((drill) => [...placesOf(drill, own), ...placesOf(drill, further)]);
  const ownSteps = [...onlyOwn, ...ownPlaces];
  const otherSteps = Object.keys(further.steps).filter((id) => !ownSteps.includes(id));
  const drawn = { ...further.drawn, ...picked(own.drawn, ownDrills) };
  // The saved cluster still knows this computer's draw.
  const replaced = Object.entries(own.drawn).flatMap(([drill, ids]) =>
    ids.flatMap((id, index) => (id === drawn[drill]?.[index] ? [] : stepAt(drill, index))),
  );
  const redrawn = [...new Set([...(further.redrawn ?? []), ...(own.redrawn ?? []), ...replaced])];
  const ownQuestions = [
    ...ownSteps.map((id) => `step/${id}`),
    ...Object.keys(own.predictions).map((id) => `prediction/${id}`),
  ];
  const questions = { ...further.questions, ...picked(own.questions ?? {}, ownQuestions) };
  return {
    ...further,
    // The saved cluster and the learner's files have this computer's names.
    vars: { ...further.vars, ...own.vars },
    steps: { ...picked(further.steps, otherSteps), ...picked(own.steps, ownSteps) },
    quiz: { ...further.quiz, ...own.quiz },
    predictions: { ...further.predictions, ...own.predictions },
    drawn,
    ...(own.scored && { scored: { ...further.scored, ...own.scored } }),
    ...(redrawn.length > 0 && { redrawn }),
    ...(Object.keys(questions).length > 0 && { questions }),
  };
}

/** A finished chapter sets aside the steps that it did not have then, so those that were begun or drawn are listed too. */
function withFinishOf(other: ChapterProgress, kept: ChapterProgress): ChapterProgress {
  if (kept.finishedWith || !other.finishedWith) return kept;
  const begun = [...Object.keys(kept.steps), ...incidentSteps(kept)].filter((id) => !isStillNew(kept.steps[id]));
  return { ...kept, finishedWith: [...new Set([...other.finishedWith, ...begun])] };
}

/** Keeps the record with more steps done, and this computer's own if they are level. It is finished if either was. */
export function mergedProgress(own: ChapterProgress | undefined, other: ChapterProgress): ChapterProgress {
  if (!own) return other;
  const isOtherFurther = isUntouched(own) || doneSteps(other).length > doneSteps(own).length;
  if (!isOtherFurther) return withPointsOf(other, withFinishOf(other, own));
  const joined = withHelpOf(own, withFinishOf(own, withOwnWork(other, own)));
  return withPointsOf(other, withPointsOf(own, joined));
}
