// What follows the progress into a chapter that was split off another: the learner's place, and their files.
import { toErrorData } from '../../base/errors/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { WorkspaceStore } from '../../workspaces/store.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { summaryOf } from '../run/views.ts';
import { progressKey, type Progress } from './progress.ts';
import { carrySplitFiles, type Halves } from './split-files.ts';

interface SplitContext {
  readonly chapters: readonly LoadedChapter[];
  readonly progress: Progress;
  readonly store: WorkspaceStore;
  readonly notify: (notice: Notice) => void;
}

/** Whether the learner was midway in the whole chapter, and their next open step is in the later half. */
function stoppedInLater({ earlier, later }: Halves, progress: Progress): boolean {
  return later.chapter.backends.some((provider) => {
    const stepsIn = (half: LoadedChapter): { passed: number; open: number } => {
      const saved = progress.get(progressKey(half.chapter.id, provider));
      const { stepsDone, stepsSkipped, stepsTotal } = summaryOf(half, saved, true);
      return { passed: stepsDone + stepsSkipped, open: stepsTotal - stepsDone - stepsSkipped };
    };
    const { passed, open } = stepsIn(later);
    if (open === 0) return false;
    // The moved steps may have stood in the middle, so the earlier half need not be finished.
    if (passed > 0) return true;
    return progress.unfinishedSplits.includes(later.chapter.id) && stepsIn(earlier).open === 0;
  });
}

/** Home continues the workspace that was opened last, so the later half goes just ahead of the earlier one. */
function carryPlace(halves: Halves, { progress, store }: SplitContext): void {
  const { id, title } = halves.later.chapter;
  const { openedAt } = store.read(halves.earlier.chapter.id);
  if (openedAt === 0 || store.read(id).openedAt > 0 || !stoppedInLater(halves, progress)) return;
  store.update(id, { kind: 'chapter', title, openedAt: openedAt + 1, wasBegunBeforeSplit: true });
}

/** Does what is still to do, if anything. A failure is reported, and the next call goes on from there. */
export function completeSplit(later: LoadedChapter, context: SplitContext): void {
  const { chapters, progress, store, notify } = context;
  const { id, title, splitFrom } = later.chapter;
  const earlier = chapters.find(({ chapter }) => chapter.id === splitFrom?.chapter);
  if (!earlier) return;
  try {
    carryPlace({ earlier, later }, context);
    if (!progress.unfinishedSplits.includes(id)) return;
    carrySplitFiles({ earlier, later }, store);
    progress.finishSplit(id);
  } catch (error) {
    notify({
      id: `unfinished-split-${id}`,
      severity: 'warning',
      title: `Some of your work has not reached “${title}” yet`,
      message: toErrorData(error).message,
      remedy: `It is safe in “${earlier.chapter.title}”. Orrery tries again when you next open “${title}”.`,
      isAboutObjects: true,
    });
  }
}
