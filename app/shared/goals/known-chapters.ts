// Placement judges a chapter by one or two reps, so a later miss outweighs it until the learner makes up for that miss.
import type { Records } from './plan.ts';

export interface Miss {
  readonly kind: 'task' | 'rep';
  /** Of the task, or of the rep's skill. */
  readonly title: string;
}

/** What brings back a chapter that placement left out. */
export function missSincePlacement(chapter: string, { sincePlacement, tasks }: Records): Miss | undefined {
  const placed = sincePlacement?.find((one) => one.chapter === chapter);
  if (!placed) return undefined;
  const lost = tasks.find(
    ({ chapter: taughtIn, last }) => taughtIn === chapter && last && last.score < 1 && last.at > placed.at,
  );
  if (lost) return { kind: 'task', title: lost.title };
  return placed.missedSkill === undefined ? undefined : { kind: 'rep', title: placed.missedSkill };
}

export const chaptersToSkip = (records: Records): string[] =>
  records.knownChapters.filter((chapter) => !missSincePlacement(chapter, records));
