// The utility process that holds the workspaces and their clusters. Wiring only.
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { RealClock } from '../../base/clock/index.ts';
import { toErrorData } from '../../base/errors/index.ts';
import { ChallengeKind } from '../../challenges/challenge-kind.ts';
import { accessTo } from '../../cluster/access.ts';
import type { Handlers, HostFolders, Push } from '../../contracts/ipc/host.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import { serveChapterFolder } from '../../course/chapter-folder.ts';
import { ChapterKind } from '../../course/chapter-kind.ts';
import { chapterLog } from '../../course/chapter-log.ts';
import { warmUpFigures } from '../../course/figures/figures.ts';
import {
  completeSplit,
  Course,
  Progress,
  shapeFor,
  type ReadChapters,
  splitsOf,
  followCourse,
} from '../../course/index.ts';
import { serveCourse } from '../../course/serve-course.ts';
import { settle } from '../../grading/settle.ts';
import { ExamHost } from '../../practice/exam/exam-host.ts';
import { PracticeHistory, TaskLibrary } from '../../practice/index.ts';
import { servePractice } from '../../practice/practice-host.ts';
import { serveToday } from '../../practice/today/today-host.ts';
import { transferHandlers } from '../../practice/transfer-handlers.ts';
import { finishImport } from '../../practice/transfer.ts';
import { Clusters } from '../../providers/clusters.ts';
import { WorkspaceSimulator } from '../../providers/simulator.ts';
import type { ClusterTemplates } from '../../sim/assembly/cluster-templates.ts';
import type { FeatureFactory } from '../../workspaces/features/feature.ts';
import { FEATURES } from '../../workspaces/features/features.ts';
import { givingWayTo } from '../../workspaces/give-way.ts';
import { playgroundHandlers, workspaceHandlers } from '../../workspaces/handlers.ts';
import { PlaygroundKind } from '../../workspaces/playground/playground-kind.ts';
import { redactReport } from '../../workspaces/report-redaction.ts';
import { answerRequest } from '../../workspaces/requests.ts';
import { WorkspaceStore } from '../../workspaces/store.ts';
import { Workspaces } from '../../workspaces/workspaces.ts';
import type { HostPort } from '../protocol/messages.ts';
import { serve, type Served } from '../protocol/serve.ts';
import { TemplateProcess } from '../templates/template-process.ts';
import { TASK_SHAPES } from './task-shapes.ts';
import { serveFinishedPlans } from './serve-finished-plans.ts';

export interface ClusterHostConfig {
  readonly folders: HostFolders;
  /** The `lab` script and the program that runs it, for replaying solutions. */
  readonly labCommand: string;
  readonly runtime: string;
  readonly workers: number;
  /** Identifies this launch of the app. */
  readonly launch: string;
  /** Reloads a built-in chapter when it is saved. */
  readonly watchesChapters?: boolean;
  /** Resolves when the environment has the variables of the user's login shell. */
  readonly variablesKnown?: Promise<void>;
}

/** What the tests replace, because they start many hosts in one process. */
interface HostParts {
  readonly chapters: ReadChapters;
  readonly features: readonly FeatureFactory[];
  readonly templates?: ClusterTemplates;
}

export async function startClusterHost(
  config: ClusterHostConfig,
  push: Push,
  { chapters, features, templates }: HostParts = { chapters: chaptersOfBuild(), features: FEATURES },
): Promise<Served> {
  const { folders, workers, labCommand, runtime, launch } = config;
  const { platform, env: environment } = process;
  mkdirSync(folders.data, { recursive: true, mode: 0o700 });
  const clock = new RealClock();
  const notify = (notice: Notice): void => push('notice', notice);
  const warn = (title: string, error: unknown): void => {
    const { message, remedy } = toErrorData(error);
    notify({ id: 'workspace', severity: 'warning', title, message, ...(remedy ? { remedy } : {}) });
  };

  const store = new WorkspaceStore(folders.data);
  const course = new Course(folders.labs, chapters, chapterLog(environment));
  if (config.watchesChapters) course.watchBuiltIn((error) => warn('The chapter was not reloaded', error));
  const progress = new Progress(
    path.join(folders.data, 'progress.json'),
    notify,
    clock.now(),
    splitsOf(course.chapters),
    (entries) => followCourse(course.chapters, entries),
  );
  for (const chapter of course.chapters) completeSplit(chapter, { chapters: course.chapters, progress, store, notify });
  const library = new TaskLibrary(folders.labs);
  const history = new PracticeHistory(path.join(folders.data, 'practice.json'), notify, clock.now());
  const simulator = new WorkspaceSimulator({
    tools: folders.tools,
    kubeconfigPath: accessTo(folders.data, platform).kubeconfig,
    workers,
    clock,
    notify,
    templates,
  });
  const workspaces = new Workspaces({ store, simulator, features, folders, clock, launch, push, warn });
  const { tools } = folders;
  const practice = servePractice({
    learner: () => today.memory.learner,
    library,
    history,
    course,
    progress,
    store,
    tools,
    clock,
    push,
  });
  const exams = new ExamHost({ library, history, store, tools, workspaces, clock, launch, push, warn });
  const challenges = new ChallengeKind({ labs: folders.labs, progress, store, clock, push });
  const today = serveToday({
    ...{ library, history, course, progress, store, workspaces, simulator, tools, clock, push, notify },
    labs: folders.labs,
    shellTools: { ...folders, labCommand, runtime },
  });
  workspaces.register(
    new PlaygroundKind(
      store,
      (cluster, signal) => settle(cluster, clock, signal),
      (id) => course.find(id),
    ),
    new ChapterKind({ course, progress, store, shellTools: { ...folders, labCommand, runtime }, clock, push }),
    challenges,
    practice.kind,
    exams.kind,
    today.kind,
  );
  const clusters = new Clusters({
    workspaces,
    shown: () => workspaces.session?.connection?.map.snapshot(),
    folders,
    environment,
    variablesKnown: config.variablesKnown,
    platform,
    clock,
    push,
  });
  const workspaceChanges = workspaces.onDidChange((current) => {
    push('workspace:changed', current);
    clusters.followWorkspace();
  });
  const courseRequests = serveCourse(workspaces, course, progress);
  const knownChapters = course.chapters.map(({ chapter }) => chapter);
  await simulator
    .migrate(store, knownChapters)
    .catch((error: unknown) => warn('Your earlier cluster could not be opened', error));
  const unfinishedImport = path.join(folders.data, 'unfinished-import.json');
  const stores = { progress, history, exams: exams.results, skills: today.memory, unfinishedImport };
  try {
    finishImport(stores);
  } catch (error) {
    warn('An interrupted import could not be completed', error);
  }
  exams.resume();
  const chapterFolder = serveChapterFolder(course, folders.data, push);

  const templateProcess = new TemplateProcess(runtime, [path.join(import.meta.dirname, 'build-templates.cjs')]);
  const warmUps = {
    // Every chapter asks for the glossary as it opens.
    last: () => workspaces.prepareLast().then(() => void course.glossary),
    usual: () => simulator.keepSpare(),
    async all() {
      const giveWay = givingWayTo(workspaces, clock);
      const shapes = [...course.chapters.map(({ chapter }) => shapeFor(chapter)), ...TASK_SHAPES];
      await simulator.warmUp(shapes, (specs) => templateProcess.build(specs));
      await warmUpFigures(course.chapters, giveWay);
    },
  };
  const plans = serveFinishedPlans(progress, () => handlers);
  const handlers: Handlers = {
    ...plans.handlers,
    ...clusters.handlers,
    ...courseRequests.handlers,
    ...chapterFolder.handlers,
    ...challenges.handlers,
    ...practice.handlers,
    ...exams.handlers,
    ...today.handlers,
    ...transferHandlers(workspaces, stores),
    ...workspaceHandlers(workspaces, store, exams, (id) => clusters.resumeFor(id)),
    ...playgroundHandlers(workspaces, store),
    'report:redact': (details) => redactReport(details, workspaces.cluster),
    'workspace:warm-up': ({ scope }) => warmUps[scope](),
  };
  return {
    answer: (channel, payload) => answerRequest(workspaces, handlers, channel, payload),
    async dispose() {
      templateProcess.dispose();
      await plans.dispose();
      for (const service of [practice, workspaceChanges, courseRequests, chapterFolder]) service.dispose();
      course.dispose();
      await Promise.all([exams.dispose(), workspaces[Symbol.asyncDispose]()]);
      await today.dispose();
      await Promise.all([clusters.dispose(), simulator.dropSpare(), simulator.dropPrepared()]);
    },
  };
}

/** The chapters as parsed by the build: parsing them at start would delay Home. */
function chaptersOfBuild(): ReadChapters {
  try {
    return JSON.parse(readFileSync(path.join(import.meta.dirname, 'data/chapters.json'), 'utf8')) as ReadChapters;
  } catch {
    return {};
  }
}

const port = (process as unknown as { parentPort?: HostPort }).parentPort;
if (port)
  serve<ClusterHostConfig>(
    port,
    (config, push, variablesKnown) => startClusterHost({ ...config, variablesKnown }, push),
    (code) => process.exit(code),
  );
