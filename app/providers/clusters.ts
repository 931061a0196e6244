import type { Clock } from '../base/clock/index.ts';
import { OrreryError, toErrorData } from '../base/errors/index.ts';
import { Turns, unlessAborted } from '../base/lifecycle/index.ts';
import { accessTo } from '../cluster/access.ts';
import type { Cluster, Progress } from '../cluster/cluster.ts';
import type { Prompter } from '../cluster/ownership/capability.ts';
import type { Handlers, Push } from '../contracts/ipc/host.ts';
import type {
  ClusterEntry,
  ClusterId,
  ClusterProgress,
  ClusterSnapshot,
  ClustersView,
} from '../contracts/ipc/index.ts';
import type { KindTools } from '../kind/find-provider.ts';
import type { KindProvider } from '../kind/provider.ts';
import { skewWarning } from '../kind/versions.ts';
import type { ShownCluster } from '../workspaces/workspace-kind.ts';
import { LastChoice } from './last-choice.ts';
import { healLeftCuts } from './left-cuts.ts';
import { Questions } from './questions.ts';

const KIND_ACTIONS = {
  running: ['view', 'stop', 'delete'],
  partly: ['start', 'stop', 'delete'],
  stopped: ['start', 'delete'],
} as const;

const STOP_BREAKS_IT = 'On Podman, a cluster with several control plane nodes cannot start again after a stop.';

const CONNECT_LIMIT_MS = 150_000;
/** Home has no Cancel button for this wait. */
const RESUME_LIMIT_MS = 20_000;

export interface ClustersOptions {
  /** The open workspace follows. Undefined is its own simulated cluster. */
  readonly workspaces: {
    readonly current?: { readonly id: string } | undefined;
    whyNotOn(provider: Cluster['provider'], cluster?: Cluster): string | undefined;
    use(external: ShownCluster | undefined): Promise<void>;
  };
  readonly shown: () => ClusterSnapshot | undefined;
  readonly folders: { readonly data: string; readonly tools: string };
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Until it resolves, `environment` may lack the user's PATH and KUBECONFIG. */
  readonly variablesKnown?: Promise<void> | undefined;
  readonly platform: string;
  readonly clock: Clock;
  readonly push: Push;
}

/**
 * The clusters that can be chosen: the workspace's simulated one, kind clusters and kubeconfig contexts.
 *
 * Invariants
 * 1. Neither the user's kubeconfig nor Docker is touched before somebody opens the chooser, or continues on kind.
 *    The exception is a network cut that a crash left, which is healed at the start.
 * 2. A cluster is left only after the new one has answered. Its workspaces are then set aside in the background.
 * 3. Quitting leaves a cluster as it is.
 */
export class Clusters {
  readonly #options: ClustersOptions;
  readonly #making = new Map<string, AbortController>();
  readonly #turns = new Turns();
  /** By cluster name: ends the wait for it. */
  readonly #waits = new Map<string, AbortController>();
  /** Clusters that were left and are still being vacated. */
  readonly #leaving = new Map<ClusterId, { readonly abort: AbortController; readonly done: Promise<void> }>();
  readonly #questions: Questions;
  readonly #lastChoice: LastChoice;
  /** A cluster is connected only afterwards, so that a new cut is not healed too. */
  readonly #leftCutsHealed: Promise<void>;
  readonly handlers: Handlers;
  /** Withdraws the questions of the cluster in use. */
  #connected: AbortController | undefined;
  #resumed: Promise<void> | undefined;
  #external: ShownCluster | undefined;

  constructor(options: ClustersOptions) {
    this.#options = options;
    this.#questions = new Questions(options.push);
    this.#lastChoice = new LastChoice(options.folders.data);
    this.handlers = { ...this.#questions.handlers, ...this.#ownHandlers };
    this.#leftCutsHealed = healLeftCuts(
      options.folders.data,
      () => this.#needKind(),
      (notice) => this.#questions.notify(notice),
    );
  }

  get #viewedId(): ClusterId {
    return this.#external?.id ?? 'sim';
  }

  readonly #ownHandlers: Handlers = {
    'clusters:list': () => this.list(),
    'clusters:view': ({ id, mayChange }) => this.view(id, mayChange),
    'clusters:make': (wanted) => this.make(wanted),
    'clusters:cancel': ({ name }) => (this.#making.get(name) ?? this.#waits.get(name))?.abort(),
    'workspace:reset-preview': () =>
      this.#external?.cluster.capability('ownership')?.preview({ signal: new AbortController().signal }),
    'clusters:power': async ({ name, on }) => {
      const kind = await this.#needKind();
      if (!on) await this.#leave(`kind/${name}`);
      await this.#wait(name, on ? 'Starting its nodes' : 'Stopping its nodes', (_, signal) =>
        kind[on ? 'start' : 'stop'](name, signal),
      );
    },
    'clusters:delete': async ({ name }) => {
      await this.#leave(`kind/${name}`);
      await (await this.#needKind()).delete(name);
    },
  };

  async list(): Promise<ClustersView> {
    const simulated = this.#external ? undefined : this.#options.shown();
    const own: ClusterEntry = {
      id: 'sim',
      provider: 'sim',
      name: 'Simulated cluster',
      state: simulated?.state === 'failed' ? 'stopped' : 'running',
      version: simulated?.version ?? '',
      nodes: simulated?.nodes.length,
      where: 'inside Orrery',
      can: ['view'],
    };
    const [kind, contexts] = await Promise.all([this.#kindEntries(), this.#contextEntries()]);
    return {
      viewed: this.#viewedId,
      entries: [own, ...kind.entries, ...contexts.entries],
      findings: kind.findings,
      engineMemory: kind.engineMemory,
      hasOneControlPlaneOnly: kind.hasOneControlPlaneOnly,
      ...(contexts.problem ? { problem: contexts.problem } : {}),
    };
  }

  /** @param mayChange for a context, which is looked at only without it */
  view(id: ClusterId, mayChange = false): Promise<void> {
    return this.#turns.take(() => this.#view(id, mayChange));
  }

  /** Before the first workspace opens: returns to the kind cluster that it was on when Orrery last ran. Never rejects. */
  resumeFor(workspace: string): Promise<void> {
    const choice = this.#resumed ? undefined : this.#lastChoice.read();
    const isContinued = choice?.workspace === workspace && !this.#external;
    return (this.#resumed ??= isContinued ? this.#resume(choice.kindCluster) : Promise.resolve());
  }

  /** Call it when another workspace has opened, or none is open. */
  followWorkspace(): void {
    const { current } = this.#options.workspaces;
    // Without a workspace, nothing in the window would say that a real cluster is still in use.
    const cluster = this.#external?.cluster;
    const reason = cluster && this.#options.workspaces.whyNotOn(cluster.provider, cluster);
    if (!current || reason) void this.view('sim');
    if (reason)
      this.#questions.notify({
        id: 'simulator-only',
        severity: 'info',
        title: 'You are back on the simulated cluster',
        message: reason,
      });
    const kindCluster = this.#external?.cluster.provider === 'kind' ? nameOf(this.#external.id) : undefined;
    if (current) this.#lastChoice.write(kindCluster ? { workspace: current.id, kindCluster } : undefined);
  }

  async #resume(name: string): Promise<void> {
    const timer = this.#options.clock.schedule(RESUME_LIMIT_MS, () => this.#waits.get(name)?.abort());
    try {
      const { state } = await (await this.#needKind()).get(name);
      if (state === 'stopped') throw new OrreryError('stopped', `${name} is stopped.`);
      await this.view(`kind/${name}`);
    } catch (error) {
      const { code, message } = toErrorData(error);
      this.#questions.notify({
        id: 'kind-not-resumed',
        severity: 'warning',
        title: `You are on the simulated cluster, not on ${name}`,
        message: code === 'cancelled' ? `${name} did not answer in time.` : message,
        remedy: 'Your progress on kind is kept. Choose the cluster in the title bar to go on there.',
      });
    } finally {
      timer.dispose();
    }
  }

  /** Runs work whose progress the chooser shows, with a Cancel button. @throws `cancelled` */
  async #wait(
    name: string,
    firstStep: string,
    work: (progress: Progress, signal: AbortSignal) => Promise<unknown>,
  ): Promise<void> {
    const abort = new AbortController();
    const { signal } = abort;
    this.#waits.set(name, abort);
    const report: Progress['report'] = (step, fraction) => {
      if (!signal.aborted) this.#progress({ name, step, ...(fraction === undefined ? {} : { fraction }) });
    };
    try {
      report(firstStep);
      await unlessAborted(work({ report }, signal), signal);
      if (signal.aborted) throw new OrreryError('cancelled', `Waiting for ${name} was cancelled.`);
    } finally {
      this.#waits.delete(name);
      this.#progress({ name, step: '', done: true });
    }
  }

  async #view(id: ClusterId, mayChange: boolean): Promise<void> {
    const changesAccess = id.startsWith('context/') && this.#external?.cluster.isReadOnly === mayChange;
    if (id === this.#viewedId && !changesAccess) return;
    if (id === 'sim') return this.#swap(undefined);
    const reason = this.#options.workspaces.whyNotOn(id.startsWith('kind/') ? 'kind' : 'context');
    if (reason) throw new OrreryError('simulator-only', reason);
    const leaving = this.#leaving.get(id);
    if (leaving) await this.#wait(nameOf(id), 'Setting the last workspace aside', () => leaving.done);
    const connected = new AbortController();
    const cluster = await this.#open(id, mayChange, this.#questions.until(connected.signal));
    try {
      await this.#wait(nameOf(id), 'Connecting', async (progress, signal) => {
        if (cluster.provider === 'kind') await this.#leftCutsHealed;
        signal.throwIfAborted();
        await cluster.start(progress, AbortSignal.any([signal, AbortSignal.timeout(CONNECT_LIMIT_MS)]));
      });
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
    await this.#swap({ id, cluster }, { connected });
  }

  /** Begins to make a kind cluster; how far it is, and how it ended, is pushed. */
  async make({
    name,
    workers,
    controlPlanes,
    retain,
  }: {
    readonly name: string;
    readonly workers: number;
    readonly controlPlanes?: number | undefined;
    readonly retain: boolean;
  }): Promise<void> {
    if (this.#making.has(name)) throw new OrreryError('making', `${name} is already being created.`);
    const kind = await this.#needKind();
    const abort = new AbortController();
    this.#making.set(name, abort);
    kind
      .create(
        { name, workers, controlPlanes, retain },
        { report: (step, fraction) => this.#progress({ name, step, ...(fraction === undefined ? {} : { fraction }) }) },
        abort.signal,
      )
      .then(
        () => this.#progress({ name, step: 'Done', done: true }),
        (error: unknown) => {
          const { message, remedy } = toErrorData(error);
          this.#progress({ name, step: '', done: true, problem: remedy ? `${message} ${remedy}` : message });
        },
      )
      .finally(() => this.#making.delete(name));
  }

  async dispose(): Promise<void> {
    for (const abort of [...this.#making.values(), ...this.#waits.values()]) abort.abort();
    await Promise.all([...this.#leaving.keys()].map((id) => this.#stopVacating(id)));
    await this.#external?.cluster[Symbol.asyncDispose]();
  }

  async #swap(
    next: ShownCluster | undefined,
    { vacate = true, connected }: { vacate?: boolean; connected?: AbortController } = {},
  ): Promise<void> {
    const before = this.#external;
    this.#external = next;
    this.#connected?.abort();
    this.#connected = connected;
    await this.#options.workspaces.use(next);
    // Making a context read-only changes nothing in it.
    if (!before || !vacate || before.id === next?.id) return before?.cluster[Symbol.asyncDispose]();
    const abort = new AbortController();
    const done = this.#vacate(before, abort.signal).finally(() => this.#leaving.delete(before.id));
    this.#leaving.set(before.id, { abort, done });
  }

  /** What is not finished here is finished when the next workspace enters the cluster. */
  async #vacate({ id, cluster }: ShownCluster, signal: AbortSignal): Promise<void> {
    try {
      await cluster.capability('ownership')?.vacate({ signal });
    } catch (error) {
      const title = `The workspace’s objects are still in ${nameOf(id)}`;
      const { message } = toErrorData(error);
      if (!signal.aborted) this.#questions.notify({ id: 'not-vacated', severity: 'warning', title, message });
    }
    await cluster[Symbol.asyncDispose]();
  }

  async #stopVacating(id: ClusterId): Promise<void> {
    const leaving = this.#leaving.get(id);
    leaving?.abort.abort();
    await leaving?.done;
  }

  /** Before a cluster is stopped or deleted. */
  async #leave(id: ClusterId): Promise<void> {
    await this.#turns.take(async () => this.#viewedId === id && this.#swap(undefined, { vacate: false }));
    await this.#stopVacating(id);
  }

  async #open(id: ClusterId, mayChange: boolean, prompter: Prompter): Promise<Cluster> {
    const { folders, environment, clock, platform } = this.#options;
    await this.#options.variablesKnown;
    const name = nameOf(id);
    if (id.startsWith('kind/')) {
      const { KindCluster } = await import('../kind/kind-cluster.ts');
      return new KindCluster({ name, kind: await this.#needKind(), clock, prompter });
    }
    const [{ ContextCluster }, { readKubeconfig }] = await Promise.all([
      import('../contexts/context-cluster.ts'),
      import('../contexts/kubeconfig.ts'),
    ]);
    return new ContextCluster({
      name,
      config: readKubeconfig(environment),
      reread: () => readKubeconfig(environment),
      kubeconfigPath: accessTo(folders.data, platform, id).kubeconfig,
      clock,
      mayChange,
      prompter,
    });
  }

  async #contextEntries(): Promise<{ entries: ClusterEntry[]; problem?: string }> {
    await this.#options.variablesKnown;
    try {
      const { listContexts, readKubeconfig } = await import('../contexts/kubeconfig.ts');
      return {
        entries: listContexts(readKubeconfig(this.#options.environment)).map(
          ({ name, server, problem }): ClusterEntry => ({
            id: `context/${name}`,
            provider: 'context',
            name,
            state: 'unknown',
            version: '',
            nodes: undefined,
            where: server,
            can: problem ? [] : ['view'],
            ...(problem ? { problem } : {}),
          }),
        ),
      };
    } catch (error) {
      return { entries: [], problem: toErrorData(error).message };
    }
  }

  async #kindEntries(): Promise<
    Pick<ClustersView, 'entries' | 'findings' | 'engineMemory' | 'hasOneControlPlaneOnly'>
  > {
    const { preflight } = await import('../kind/preflight.ts');
    const found = await this.#tools();
    const findings = (
      await preflight({ ...found, platform: this.#options.platform, environment: this.#options.environment })
    ).map(({ severity, problem, remedy }) => ({ severity, problem, remedy }));
    const clusters = found.provider ? await found.provider.list().catch(() => []) : [];
    const hasOneControlPlaneOnly = found.provider?.keepsAddresses === false;
    return {
      findings,
      hasOneControlPlaneOnly,
      engineMemory: await found.provider?.engineMemory(),
      entries: clusters.map(({ name, state, version, nodes, loadBalancer }): ClusterEntry => ({
        id: `kind/${name}`,
        provider: 'kind',
        name,
        state: this.#making.has(name) ? 'making' : state,
        version,
        warning: loadBalancer && hasOneControlPlaneOnly ? STOP_BREAKS_IT : skewWarning(version),
        nodes: nodes.length,
        where: `${nodes.length === 1 ? 'a container' : 'containers'} on this computer`,
        can: this.#making.has(name) ? [] : KIND_ACTIONS[state],
      })),
    };
  }

  async #tools(): Promise<KindTools> {
    await this.#options.variablesKnown;
    const { findKindTools } = await import('../kind/find-provider.ts');
    return findKindTools(this.#options.folders, this.#options);
  }

  async #needKind(): Promise<KindProvider> {
    const { provider } = await this.#tools();
    if (provider) return provider;
    throw new OrreryError('no-engine', 'Docker or Podman is not installed, or is not running.', {
      remedy: 'The cluster menu in the title bar explains how to install one.',
    });
  }

  #progress(progress: ClusterProgress): void {
    this.#options.push('clusters:progress', progress);
  }
}

const nameOf = (id: ClusterId): string => id.slice(id.indexOf('/') + 1);
