import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type { Clock, Random } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Handlers } from '../../contracts/ipc/host.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { TaskView } from '../../contracts/practice/index.ts';
import { moveOver } from '../../workspaces/files.ts';
import { draftReader } from '../../workspaces/editor-session.ts';
import type { WorkspaceStore } from '../../workspaces/store.ts';
import { UndoCopy } from '../../workspaces/undo-copy.ts';
import type { Activity, ListedWorkspace, WorkspaceDefinition, WorkspaceKind } from '../../workspaces/workspace-kind.ts';
import type { PracticeHistory } from '../history.ts';
import { isDue, scheduledStanding, standingOf } from '../mastery/standing.ts';
import { withNodesOf } from '../real-cluster/node-names.ts';
import { probePolicies, whyNoPolicies } from '../real-cluster/policy-probe.ts';
import { usesPolicies, whySimulatorOnly } from '../real-cluster/simulator-needs.ts';
import { drawFromSource } from '../tasks/draw.ts';
import type { TaskLibrary } from '../tasks/library.ts';
import { nextSeed } from '../tasks/next-seed.ts';
import { TaskRun } from '../tasks/task-run.ts';
import type { Learner } from '../today/learner.ts';
import { practiceRules } from './practice-rules.ts';
import { newSession, readSession, storedConditions, writeSession } from './saved-session.ts';
import { isRecorded, TaskSession } from './task-session.ts';
import type { PracticePreference } from './preference.ts';

export interface TaskKindOptions {
  readonly library: TaskLibrary;
  readonly history: PracticeHistory;
  readonly learner: () => Learner;
  readonly store: WorkspaceStore;
  readonly preference: PracticePreference;
  readonly tools?: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly notify: (notice: Notice) => void;
  readonly onChange: (view: TaskView) => void;
}

/** How many tasks keep their cluster on disk. */
export const KEPT_TASKS = 12;

/** Practice tasks as workspaces. An attempt is stored with its cluster, so a reset draws new values and can be undone. */
export class TaskKind implements WorkspaceKind {
  readonly #options: TaskKindOptions;
  readonly #lastSeeds = new Map<string, number>();

  constructor(options: TaskKindOptions) {
    this.#options = options;
  }

  list(): ListedWorkspace[] {
    return this.#options.library.summaries.map(({ id, exam, title }) => ({
      id,
      title: `${exam.toUpperCase()} task: ${title}`,
    }));
  }

  find(id: string): WorkspaceDefinition | undefined {
    const { library, store, preference, clock, notify } = this.#options;
    if (!library.has(id)) return undefined;
    const { summary, shape } = library.draw(id, 0);
    const hasExamConditions = (): boolean => storedConditions(this.#sessionFile(id)) ?? preference.examConditions;
    return {
      id,
      shape,
      kind: 'task',
      title: summary.title,
      filesFolder: store.folders(id).files,
      hasOneAttempt: true,
      hasExamConditions,
      whyNotOn(provider, cluster) {
        if (provider === 'context') return 'Practice tasks run only on the simulated cluster and on kind.';
        const reason =
          whySimulatorOnly(library.find(id)) ?? (hasExamConditions() ? 'Exam conditions need its nodes.' : undefined);
        if (reason) return `This task runs only on the simulated cluster. ${reason}`;
        const lack = cluster && whyNoPolicies(cluster);
        return lack && usesPolicies(library.find(id))
          ? `This task cannot run on that kind cluster. ${lack}`
          : undefined;
      },
      async probe(cluster, signal) {
        if (usesPolicies(library.find(id))) await probePolicies(cluster, { clock, signal, notify });
      },
      prepare: (lastOpenedAt) => this.#prepare(id, lastOpenedAt),
      progress: (provider) => ({
        read() {},
        restore() {},
        clear: () => (provider === 'sim' ? this.#moveFilesToUndo(id) : this.#putAttemptAway(id)),
      }),
      begin: ({ cluster }) => this.#begin(id, cluster),
    };
  }

  async #prepare(id: string, lastOpenedAt: number): Promise<void> {
    const { store } = this.#options;
    const others = store.list().filter((workspace) => workspace.kind === 'task' && workspace.id !== id);
    for (const old of others.slice(KEPT_TASKS - 1)) {
      if (existsSync(store.folders(old.id).cluster)) await store.free(old.id);
    }
    if (!this.#hasReturned(id, lastOpenedAt)) return;
    new UndoCopy(store.folders(id)).save({ clusterId: 'sim' }, undefined);
    this.#putAttemptAway(id);
    this.#options.notify({
      id: 'workspace-reset',
      severity: 'info',
      title: 'This task is back with new values',
      message: 'To see your earlier attempt, choose Undo last reset from the menu in the title bar.',
    });
  }

  /** Its values, its simulated cluster and its files go to the undo copy. */
  #putAttemptAway(id: string): void {
    const { store } = this.#options;
    new UndoCopy(store.folders(id)).takeCluster();
    this.#moveFilesToUndo(id);
    store.update(id, { uncleanRuns: 0, clock: undefined });
  }

  /** The task has come due since it was last opened. */
  #hasReturned(id: string, lastOpenedAt: number): boolean {
    const { history, clock } = this.#options;
    const standing = scheduledStanding(id, history.attempts, this.#options.learner);
    if (!isDue(standing, clock.now()) || isDue(standing, lastOpenedAt)) return false;
    const saved = readSession(this.#sessionFile(id));
    return saved !== undefined && isRecorded(saved);
  }

  #begin(id: string, cluster: Cluster): Activity {
    const { library, history, store, preference, clock, random, notify, onChange } = this.#options;
    const file = this.#sessionFile(id);
    const known = readSession(file);
    const lastSeed = this.#lastSeeds.get(id) ?? standingOf(id, history.attempts).last?.seed;
    const saved =
      known ?? newSession(library.source(id), nextSeed(library.find(id), lastSeed, random), preference.examConditions);
    const drawn = drawFromSource(withNodesOf(cluster, saved.source), saved.seed);
    if (!known) writeSession(file, saved);
    const { examConditions } = saved;
    const { files, root } = store.folders(id);
    const run = new TaskRun({
      drawn,
      cluster,
      files,
      drafts: draftReader(root),
      tools: this.#options.tools,
      examConditions,
      freshFiles: !known,
      clock,
      notify,
    });
    this.#lastSeeds.set(id, saved.seed);
    const { learner } = this.#options;
    const sections = library.summaries.find((task) => task.id === id)?.sections;
    const session = new TaskSession({ run, saved, file, sections, history, clock, onChange, learner });
    // The statement can be read while its cluster starts.
    onChange(session.view());
    return {
      rules: practiceRules(session, notify),
      handlers: taskHandlers(session),
      openStep() {
        const { title, statement, result } = session.view();
        return { title, html: statement.html, question: statement.question, checks: result?.checks ?? [] };
      },
      start: () => run.start(),
      onConnect: ({ rehearsals }) => void (run.rehearsals = rehearsals),
      cleanUp: () => run.cleanUp(),
      leave: () => run.leave(),
    };
  }

  /** A new attempt starts without the last one's manifests. The folder stays: a shell may be in it. */
  #moveFilesToUndo(id: string): void {
    const { files, undo } = this.#options.store.folders(id);
    for (const name of existsSync(files) ? readdirSync(files) : [])
      moveOver([[path.join(files, name), path.join(undo, 'files', name)]]);
  }

  #sessionFile(id: string): string {
    return path.join(this.#options.store.folders(id).featureData, 'task.json');
  }
}

function taskHandlers(session: TaskSession): Handlers {
  // A request names its task, because it may arrive after the learner has opened another.
  function sessionOf(id: string): TaskSession {
    if (session.id === id) return session;
    throw new OrreryError('task-not-open', `Task ${id} is not open.`, { remedy: 'Open it first.' });
  }
  return {
    'practice:task': () => session.view(),
    'practice:check': ({ id }) => sessionOf(id).check(),
    'practice:hint': ({ id }) => sessionOf(id).showHint(),
    'practice:solution': ({ id }) => sessionOf(id).showSolution(),
    'practice:answer': ({ id, answer }) => sessionOf(id).answer(answer),
  };
}
