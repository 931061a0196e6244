import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { SeededRandom } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { accessTo } from '../../cluster/access.ts';
import type { Push } from '../../contracts/ipc/host.ts';
import { TODAY, type RoundMode, type RoundRequest, type RoundView } from '../../contracts/practice/index.ts';
import type { ShellTools } from '../../course/solution-shell/script-shell.ts';
import { logDefect } from '../../shared/defect.ts';
import { NO_RULES } from '../../workspaces/gate.ts';
import { draftReader } from '../../workspaces/editor-session.ts';
import type { WorkspaceStore } from '../../workspaces/store.ts';
import type {
  Activity,
  ListedWorkspace,
  OwnCluster,
  WorkspaceDefinition,
  WorkspaceKind,
} from '../../workspaces/workspace-kind.ts';
import type { Workspaces } from '../../workspaces/workspaces.ts';
import type { RepLibrary } from '../reps/rep-library.ts';
import { SituationActivity } from '../what-if/situation-activity.ts';
import { SituationAttempt } from '../what-if/situation-attempt.ts';
import type { SituationLibrary } from '../what-if/situation-library.ts';
import { emptyKubectlCache, forgetLastRep } from './leftovers.ts';
import type { PreparationOptions, PreparedRep } from './prepared-rep.ts';
import { RepActivity } from './rep-activity.ts';
import { RepAttempt } from './rep-attempt.ts';
import { RepStock } from './rep-stock.ts';
import { RoundRun } from './round-run.ts';
import { roundFor } from './rounds.ts';
import type { SkillMemory } from './skill-memory.ts';

export interface RepKindOptions extends PreparationOptions {
  readonly memory: SkillMemory;
  readonly reps: RepLibrary;
  readonly situations: SituationLibrary;
  readonly store: WorkspaceStore;
  readonly workspaces: Pick<Workspaces, 'current' | 'renew' | 'onDidChange'>;
  readonly shellTools: ShellTools;
  readonly push: Push;
}

const TITLES: Readonly<Record<RoundMode, string>> = {
  daily: 'Today',
  placement: 'Placement',
  skill: 'One skill',
  'what-if': 'What if',
};

const notOpen = (): Error => new OrreryError('rep-not-open', 'That rep is no longer open.');

/**
 * Reps as a workspace. There is only one, which is renewed with the next rep's cluster while its shell keeps running.
 *
 * Invariants
 * 1. No rep's cluster is on disk. After a kill, the round goes on from its evidence.
 * 2. Each prepared rep is in the stock, in `#arriving` or in the open workspace.
 */
export class RepKind implements WorkspaceKind {
  readonly #options: RepKindOptions;
  readonly #stock: RepStock;
  readonly #broken = new Set<string>();
  readonly #subscription: Disposable;
  #run: RoundRun | undefined;
  /** For the next start of the workspace. */
  #arriving: PreparedRep | undefined;
  #shown: PreparedRep | undefined;
  #activity: RepActivity | SituationActivity | undefined;
  #isRenewing = false;
  #version = 0;

  constructor(options: RepKindOptions) {
    const folder = path.join(options.store.dataFolder, 'rep-clusters');
    rmSync(folder, { recursive: true, force: true });
    this.#options = options;
    this.#stock = new RepStock(folder, options);
    let wasOpen = false;
    this.#subscription = options.workspaces.onDidChange((current) => {
      if (wasOpen && current?.id !== TODAY) this.#leaveRound();
      wasOpen = current?.id === TODAY;
    });
  }

  list(): ListedWorkspace[] {
    return [{ id: TODAY, title: 'A round of short reps' }];
  }

  find(id: string): WorkspaceDefinition | undefined {
    if (id !== TODAY) return undefined;
    const { store } = this.#options;
    const run = (this.#run ??= this.#roundFor({ mode: 'daily' }));
    return {
      id,
      kind: 'rep',
      title: TITLES[run.round.mode],
      filesFolder: store.folders(id).files,
      shape: {},
      isSimulatorOnly: true,
      whyNotOn: () => 'Reps run only on the simulated cluster.',
      resetRefusal: 'A rep cannot be reset. It returns with other values.',
      prepare: () => {
        forgetLastRep(store);
        emptyKubectlCache(store);
        return Promise.resolve();
      },
      ownCluster: () => this.#takeCluster(run),
      begin: () => this.#begin(run),
    };
  }

  view(): RoundView | undefined {
    // From the clock, so that it also grows over a restart of this process.
    this.#version = Math.max(this.#version + 1, this.#options.clock.now());
    return this.#run && { ...this.#run.view(), version: this.#version };
  }

  /** @throws `rep-not-open` if the request is for a rep that has been left */
  open(key: string): { readonly attempt: RepAttempt; readonly activity: RepActivity } {
    const attempt = this.#openAttempt(key);
    const activity = this.#activity;
    if (attempt instanceof RepAttempt && activity instanceof RepActivity) return { attempt, activity };
    throw notOpen();
  }

  /** @throws `rep-not-open` */
  openSituation(key: string): SituationActivity {
    this.#openAttempt(key);
    if (this.#activity instanceof SituationActivity) return this.#activity;
    throw notOpen();
  }

  async start(request: RoundRequest): Promise<void> {
    const run = this.#roundFor(request);
    if (this.#options.workspaces.current?.id !== TODAY) return void (this.#run = run);
    await this.#renew(this.#stock.take(run.nextRep!, run.draw), () => (this.#run = run));
  }

  async next(key: string): Promise<void> {
    const run = this.#run!;
    if (!this.#openAttempt(key).hasEnded) throw new OrreryError('rep-not-ended', 'This rep has no result yet.');
    const rep = run.nextRep;
    if (rep !== undefined) return this.#renew(this.#stock.take(rep, run.draw), () => run.endAttempt());
    run.endAttempt();
    this.#announce();
  }

  /** Gives the attempt a cluster as it was at its start. */
  async setUpAgain(key: string): Promise<void> {
    const attempt = this.#openAttempt(key);
    if (attempt instanceof SituationAttempt) return this.#renew(this.#stock.create(attempt.drawn), () => {});
    if (!attempt.hasEnded) throw new OrreryError('rep-not-ended', 'This rep has no result yet.');
    await this.#renew(this.#stock.create(attempt.drawn), () => attempt.setReplay(undefined));
  }

  /** Call it once the workspace is closed. */
  async dispose(): Promise<void> {
    this.#subscription.dispose();
    await this.#stock.clear();
  }

  #openAttempt(key: string): RepAttempt | SituationAttempt {
    const attempt = this.#run?.attempt;
    if (attempt?.key === key && this.#activity && !this.#isRenewing) return attempt;
    throw notOpen();
  }

  #roundFor(request: RoundRequest): RoundRun {
    const { memory, reps, situations, clock } = this.#options;
    const round = roundFor(request, memory.learner, randomUUID().slice(0, 13));
    const random = new SeededRandom(clock.now() % 2 ** 31);
    const onChange = (): void => this.#announce();
    const run = new RoundRun(round, { memory, reps, situations, clock, random, onChange, broken: this.#broken });
    if (run.nextRep !== undefined) return run;
    if (request.mode === 'skill') throw new OrreryError('no-rep', `There is no rep for the skill "${request.skill}".`);
    if (round.chosen) throw new OrreryError('no-situation', `There is no situation "${round.chosen}".`);
    throw new OrreryError('no-round', 'There is nothing to recall right now.', {
      remedy: 'Rounds ask for the skills of the chapters that you have begun, each once a day.',
    });
  }

  /** The present rep stays usable until the other is ready. */
  async #renew(prepared: PreparedRep, change: () => unknown): Promise<void> {
    this.#isRenewing = true;
    try {
      await prepared.ready;
      await this.#options.workspaces.renew(TODAY, () => {
        change();
        this.#arriving = prepared;
      });
    } finally {
      this.#isRenewing = false;
      this.#arriving = undefined;
      if (this.#shown !== prepared) await prepared.stop();
    }
    this.#announce();
  }

  #takeCluster(run: RoundRun): OwnCluster {
    const prepared = this.#arriving ?? this.#prepareFor(run);
    const { drawn } = prepared;
    this.#shown = prepared;
    forgetLastRep(this.#options.store);
    if (run.attempt?.drawn !== drawn) run.begin(drawn);
    else if (run.attempt instanceof SituationAttempt) run.attempt.startOver();
    return {
      cluster: prepared.cluster,
      containersHeld: false,
      start: () =>
        prepared.start().catch((error: unknown) => {
          // Trying again goes on with the next rep.
          this.#broken.add(drawn.summary.id);
          run.endAttempt();
          throw error;
        }),
      restoreClock: () => this.#stock.wish(() => run.likelyReps, run.draw),
      stop: () => {
        if (!this.#isRenewing) return prepared.stop();
        this.#stock.retire(prepared);
        return Promise.resolve();
      },
    };
  }

  #prepareFor(run: RoundRun): PreparedRep {
    if (run.attempt) return this.#stock.create(run.attempt.drawn);
    const rep = run.nextRep;
    if (rep === undefined) throw new OrreryError('no-round', 'This round has no more reps.');
    return this.#stock.take(rep, run.draw);
  }

  #begin(run: RoundRun): Activity {
    // An import reloads the workspace, also when its round is over.
    if (!run.attempt) return { rules: NO_RULES, start: () => Promise.resolve(), leave: () => Promise.resolve() };
    const { store, shellTools, clock, notify } = this.#options;
    const { cluster, plainKubeconfig: kubeconfig } = this.#shown!;
    const { socket } = accessTo(store.dataFolder, process.platform);
    const shell = { folders: shellTools, kubeconfig, socket, cwd: store.folders(TODAY).files };
    const { attempt } = run;
    const surroundings = { cluster, shell, clock, notify };
    this.#activity =
      attempt instanceof RepAttempt
        ? new RepActivity({ ...surroundings, attempt, drafts: draftReader(store.folders(TODAY).root) })
        : new SituationActivity({ ...surroundings, attempt });
    this.#announce();
    return this.#activity;
  }

  /** While the workspace is renewed, the window still shows the cluster of the last rep. */
  #announce(): void {
    const view = this.#isRenewing ? undefined : this.view();
    if (view) this.#options.push('today:round-changed', view);
  }

  #leaveRound(): void {
    this.#run = this.#shown = this.#activity = undefined;
    void this.#stock.clear().catch(logDefect);
  }
}
