import path from 'node:path';
import { SeededRandom, type Clock } from '../base/clock/index.ts';
import { accessTo } from '../cluster/access.ts';
import type { Push } from '../contracts/ipc/host.ts';
import { PLAIN_NAMES } from '../contracts/lab/plain-names.ts';
import { draftReader } from '../workspaces/editor-session.ts';
import type { WorkspaceStore } from '../workspaces/store.ts';
import type {
  ListedWorkspace,
  ShownCluster,
  WorkspaceDefinition,
  WorkspaceKind,
} from '../workspaces/workspace-kind.ts';
import { carryOn } from './carry-on.ts';
import { ChapterActivity } from './chapter-activity.ts';
import type { Course } from './course.ts';
import { playedBefore } from './gains.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { hasPacedChecks } from './paced-checks.ts';
import { shapeFor } from './place.ts';
import { emptyChapter, progressKey, type ChapterProgress, type Progress } from './progress/progress.ts';
import { completeSplit } from './progress/split-workspace.ts';
import { keptFolders } from './project-files.ts';
import { ChapterRun } from './run/chapter-run.ts';
import type { RunLine } from './run/solution.ts';
import type { ShellTools } from './solution-shell/script-shell.ts';
import { solutionRunner } from './solution-shell/solution-runner.ts';

export interface ChapterKindOptions {
  readonly course: Course;
  readonly progress: Progress;
  readonly store: WorkspaceStore;
  readonly shellTools: ShellTools;
  readonly clock: Clock;
  readonly push: Push;
}

/** Chapters as workspaces. */
export class ChapterKind implements WorkspaceKind {
  readonly #options: ChapterKindOptions;

  constructor(options: ChapterKindOptions) {
    this.#options = options;
  }

  list(): ListedWorkspace[] {
    return this.#options.course.chapters.map(({ chapter: { id, title }, number }) => ({
      id,
      title,
      number,
      plainName: PLAIN_NAMES.get(id),
    }));
  }

  find(id: string): WorkspaceDefinition | undefined {
    const { course, progress, store, push } = this.#options;
    if (!course.has(id)) return undefined;
    const loaded = course.find(id);
    return {
      id,
      kind: 'chapter',
      title: loaded.chapter.title,
      filesFolder: store.folders(id).files,
      shippedFiles: path.join(loaded.folder, 'files'),
      keptFolders: keptFolders(id, course.chapters),
      usesGit: loaded.chapter.setup.some((action) => action['git.create']) || undefined,
      shape: shapeFor(loaded.chapter),
      progress(provider) {
        const slot = progress.slot(progressKey(id, provider));
        return {
          read: () => slot.get(),
          restore: (saved) => slot.set({ ...emptyChapter(), ...(saved as ChapterProgress) }),
          clear: () => slot.set(emptyChapter()),
        };
      },
      prepare() {
        completeSplit(loaded, { chapters: course.chapters, progress, store, notify: (one) => push('notice', one) });
        return Promise.resolve();
      },
      begin: (shown, { freshFiles }) => this.#begin(loaded, shown, freshFiles),
    };
  }

  #begin(loaded: LoadedChapter, { cluster, id: clusterId }: ShownCluster, freshFiles: boolean): ChapterActivity {
    const { course, progress, store, shellTools, clock, push } = this.#options;
    const { id, continues } = loaded.chapter;
    const earlier = course.chapters.find(({ chapter }) => chapter.id === continues);
    const handlers = earlier && carryOn({ loaded, earlier, isReset: freshFiles, progress, store, push });
    const run = new ChapterRun({
      loaded,
      cluster,
      clock,
      freshFiles,
      keptFolders: keptFolders(id, course.chapters),
      laterHalves: course.chapters.map(({ chapter }) => chapter).filter(({ splitFrom }) => splitFrom?.chapter === id),
      continued: playedBefore(loaded.chapter, course.chapters, progress, cluster.provider),
      waitsForReader: true,
      autoCheck: !hasPacedChecks(cluster),
      tools: shellTools.tools,
      files: store.folders(id).files,
      drafts: draftReader(store.folders(id).root),
      progress: progress.slot(progressKey(id, cluster.provider)),
      random: new SeededRandom(clock.now() % 2 ** 31),
      notify: (notice) => push('notice', notice),
    });
    const { kubeconfig, socket } = accessTo(store.dataFolder, process.platform, clusterId);
    const solutionShell = (): RunLine =>
      solutionRunner({ folders: shellTools, kubeconfig, socket, cwd: store.folders(id).files });
    return new ChapterActivity({ loaded, run, clock, solutionShell, push, handlers });
  }
}
