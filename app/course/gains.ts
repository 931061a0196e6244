// What the check `keeps` repeats: checks of steps that the learner did, here or in the chapters that this one continues.
import type { Cluster } from '../cluster/cluster.ts';
import type { Chapter, Check, Step } from '../contracts/lab/index.ts';
import type { Gain } from '../grading/checks/check.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { progressKey, type Progress, type StepProgress } from './progress/progress.ts';
import { chapterOn } from './simulator-only-steps.ts';

/** A chapter, and what the learner has done in it. */
export interface PlayedChapter {
  readonly chapter: Chapter;
  readonly didStep: (id: string) => boolean;
}

/** A step that was caught up has the solution's objects, which the learner's files may never have had. */
export const isOwnWork = (step: StepProgress | undefined): boolean => step?.state === 'done' && !step.wasCaughtUp;

/** The chapter that this one continues, the one before that, and so on. */
export function continuedChapters(chapter: Chapter, all: readonly LoadedChapter[]): LoadedChapter[] {
  const found: LoadedChapter[] = [];
  for (let id = chapter.continues; id !== undefined; id = found.at(-1)?.chapter.continues) {
    const earlier = all.find((one) => one.chapter.id === id);
    if (!earlier || found.includes(earlier)) break;
    found.push(earlier);
  }
  return found;
}

/** The continued chapters, with the steps that this cluster can check. Each has one folder, wherever it was played. */
export function playedBefore(
  chapter: Chapter,
  all: readonly LoadedChapter[],
  progress: Pick<Progress, 'get'>,
  provider: Cluster['provider'],
): PlayedChapter[] {
  return continuedChapters(chapter, all).map((loaded) => {
    const keys = loaded.chapter.backends.map((backend) => progressKey(loaded.chapter.id, backend));
    const didStep = (id: string): boolean => keys.some((key) => isOwnWork(progress.get(key).steps[id]));
    return { chapter: chapterOn(provider, loaded).chapter, didStep };
  });
}

/** `STEP/CHECK` is in the first of the chapters, and `CHAPTER/STEP/CHECK` in the one that it names. */
export function findCheck<T extends { readonly chapter: Chapter }>(
  reference: string,
  chapters: readonly T[],
): { source: T; step: Step; check: Check } | undefined {
  const [checkId, stepId, chapterId] = reference.split('/').reverse();
  const source = chapters.find(({ chapter }) => chapter.id === (chapterId ?? chapter.id));
  const step = source?.chapter.steps.find(({ id }) => id === stepId);
  const check = step?.checks.find(({ id }) => id === checkId);
  return source && step && check && { source, step, check };
}

/** @param chapters the open one first @returns nothing for a step that the learner did not do */
export function gainOf(reference: string, chapters: readonly PlayedChapter[]): Gain | undefined {
  const found = findCheck(reference, chapters);
  if (!found?.source.didStep(found.step.id)) return undefined;
  const { source, step, check } = found;
  return {
    step: step.title ?? step.id,
    chapter: source === chapters[0] ? undefined : source.chapter.title,
    check: { ...check, ...check.keptAs },
  };
}

/** Why a check cannot be repeated in a later step, if it cannot. */
function whyNotKept({ answer, requested, rehearsal, keeps, mode, ...rest }: Check): string | undefined {
  if (answer ?? requested ?? rehearsal?.byLearner ?? mode !== 'level') return 'is about something that happened';
  if (keeps) return 'only repeats other checks';
  if (/\bcaptured\./.test(JSON.stringify(rest))) return 'reads what its own step captured';
  return undefined;
}

/** The entries of `keeps` that name no check of an earlier step, or one that cannot be repeated. */
export function* keptChecksExist(
  loaded: LoadedChapter,
  { chapters }: { readonly chapters: readonly LoadedChapter[] },
): Iterable<string> {
  const { chapter } = loaded;
  for (const [index, { id, checks, constraints }] of chapter.steps.entries()) {
    const before = { chapter: { ...chapter, steps: chapter.steps.slice(0, index) } };
    for (const reference of [...checks, ...constraints].flatMap(({ keeps }) => keeps ?? [])) {
      const found = findCheck(reference, [before, ...continuedChapters(chapter, chapters)]);
      const problem = found ? whyNotKept({ ...found.check, ...found.check.keptAs }) : 'is no check of an earlier step';
      if (problem) yield `step ${id} keeps ${reference}, which ${problem}`;
    }
  }
}
