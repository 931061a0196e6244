import type { KubeConfig } from '@kubernetes/client-node';
import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import { Emitter, type Disposable } from '../base/lifecycle/index.ts';
import type { Capabilities, Cluster, ClusterStatus, Progress } from '../cluster/cluster.ts';
import type { Channel } from '../cluster/kube-client/connection.ts';
import { HttpsKubeClient } from '../cluster/kube-client/kube-client.ts';
import type { Prompter } from '../cluster/ownership/capability.ts';
import { Ownership } from '../cluster/ownership/ownership.ts';
import { ProxiedRequests } from '../cluster/proxied-requests.ts';
import { WatchTrace } from '../cluster/watch-trace/watch-trace.ts';
import { REFERENCES } from '../explain/graph/references.ts';
import { ArchitectureMonitor } from './architecture-monitor.ts';
import { ContextConnection } from './connection.ts';
import { Gateway } from './gateway.ts';
import { authorityOf, only, through, withoutCredentials } from './kubeconfig.ts';
import { PollingClient, withPacedRetries } from './pacing.ts';
import { readOnly } from './read-only.ts';
import { asSentence, plainly } from './reasons.ts';
import { SignInNotice } from './sign-in-notice.ts';

export interface ContextClusterOptions {
  readonly name: string;
  /** The user's whole kubeconfig. */
  readonly config: KubeConfig;
  /** Reads it again, for credentials that were renewed in it. */
  readonly reread?: () => KubeConfig;
  /** Where the private kubeconfig of this one context goes (mode 0600). */
  readonly kubeconfigPath: string;
  readonly clock: Clock;
  /** The user allowed changes; otherwise it is looked at only. */
  readonly mayChange?: boolean;
  readonly prompter?: Prompter;
}

const PATIENCE_MS = 10_000;

/**
 * The `Cluster` port over any context of the user's kubeconfig: for looking, unless the user allowed changes.
 *
 * Invariants
 * 1. Without that, nothing but reading leaves this machine: neither our client nor the terminal's kubectl has any other way to
 *    the server than `readOnly`, and the private kubeconfig holds no credentials.
 * 2. It has a trace and an architecture, both read from the API. Where changes are allowed, it also has ownership and requests into the cluster.
 */
export class ContextCluster implements Cluster {
  readonly provider = 'context';
  readonly isReadOnly: boolean;
  readonly kubeconfigPath: string;
  readonly client: HttpsKubeClient;
  readonly pollingClient: PollingClient;
  readonly #name: string;
  readonly #server: string;
  readonly #alone: KubeConfig;
  readonly #architecture: ArchitectureMonitor;
  readonly #outageListener: Disposable;
  readonly #connection: ContextConnection;
  readonly #signInNotice: SignInNotice;
  readonly #trace: WatchTrace;
  readonly #gateway: Gateway | undefined;
  readonly #ownership: Ownership | undefined;
  readonly #inside: ProxiedRequests | undefined;
  readonly #onDidChangeStatus = new Emitter<ClusterStatus>();
  readonly onDidChangeStatus = this.#onDidChangeStatus.event;
  onlyNamespace: string | undefined;
  #status: ClusterStatus;
  /** While it starts. */
  #progress: Progress | undefined;
  #isDisposed = false;
  #isWatching = false;

  constructor({ name, config, reread, kubeconfigPath, clock, mayChange = false, prompter }: ContextClusterOptions) {
    this.#name = name;
    this.kubeconfigPath = kubeconfigPath;
    this.#alone = only(config, name);
    this.#server = this.#alone.getCurrentCluster()!.server;
    this.isReadOnly = !mayChange;
    this.#signInNotice = new SignInNotice(name, prompter);
    const connection = (this.#connection = new ContextConnection(this.#alone, {
      onPrompt: (text) => (this.#progress ? this.#progress.report(text) : this.#signInNotice.show(text)),
      onSignedIn: () => this.#signInNotice.withdraw(),
      reread: reread && (() => only(reread(), name)),
    }));
    const authority = authorityOf(this.#alone);
    this.#ownership = mayChange
      ? new Ownership({
          references: REFERENCES,
          kubeconfigPath,
          credentials: { server: this.#server, authority },
          identity: `${this.#server} ${authority}`,
          connection,
          anonymous: new ContextConnection(withoutCredentials(this.#alone)),
          prompter,
          clock,
        })
      : undefined;
    const channel: Channel = this.#ownership?.channel ?? readOnly(connection, name);
    this.#gateway = mayChange ? undefined : new Gateway(channel, (error) => plainly(error, name, this.#server));
    const paced = withPacedRetries(channel, clock, () => this.#architecture.current?.outage);
    this.client = new HttpsKubeClient(paced, clock, undefined, { fallbackNamespace: this.#namespace });
    this.pollingClient = new PollingClient(paced, clock);
    this.#architecture = new ArchitectureMonitor({
      client: new HttpsKubeClient(channel, clock),
      watcher: this.client,
      clock,
      describe: (error) => {
        // A request that timed out while it waited for credentials says nothing about the network.
        const { message, remedy } = connection.waitReason ?? plainly(error, name, this.#server);
        return [asSentence(message), remedy].filter(Boolean).join(' ');
      },
    });
    this.#outageListener = this.#architecture.onDidChange(() => this.#reportOutage());
    // A request through the proxy can be anything: nothing for a cluster that is looked at only.
    this.#inside = mayChange ? new ProxiedRequests(this.client) : undefined;
    this.#trace = new WatchTrace(this.client, clock);
    this.#status = { state: 'starting', message: `Asking ${name}` };
  }

  get status(): ClusterStatus {
    return this.#status;
  }

  capability<K extends keyof Capabilities>(name: K): Capabilities[K] | undefined {
    const own: Partial<Capabilities> = {
      trace: this.#trace.log,
      architecture: this.#architecture,
      inside: this.#inside,
      ownership: this.#ownership,
    };
    return own[name] as Capabilities[K] | undefined;
  }

  async start(progress: Progress, signal: AbortSignal): Promise<void> {
    try {
      progress.report('Writing a private kubeconfig', 0.1);
      if (this.#gateway) writeWhole(this.kubeconfigPath, through(await this.#gateway.start(), this.#alone));
      await this.#ownership?.start(this.#alone.exportConfig());
      progress.report(`Asking ${this.#name}`, 0.3);
      this.#progress = progress;
      await this.#connection.signIn(signal).finally(() => (this.#progress = undefined));
      const version = await this.#version(signal);
      progress.report('Listing its nodes', 0.7);
      this.#setStatus({ state: 'running', message: `${version}, ${await this.#extent(signal)}; ${this.#how}` });
    } catch (error) {
      if (signal.aborted) throw error;
      const reason = plainly(error, this.#name, this.#server);
      this.#setStatus({ state: 'failed', message: reason.message });
      throw reason;
    }
    if (this.#isWatching) return;
    this.#isWatching = true;
    this.#trace.start();
    void this.#architecture.refresh();
  }

  async reset(): Promise<void> {
    throw new OrreryError(this.isReadOnly ? 'read-only' : 'no-reset', `${this.#name} cannot be reset by Orrery.`, {
      remedy: 'The simulated cluster can be reset.',
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isDisposed = true;
    this.#signInNotice.withdraw();
    this.#outageListener.dispose();
    this.#architecture.dispose();
    this.#trace.dispose();
    this.#gateway?.dispose();
    this.#ownership?.dispose();
    this.client.dispose();
    this.#onDidChangeStatus.dispose();
  }

  get #namespace(): string {
    return this.#alone.getContextObject(this.#name)?.namespace ?? 'default';
  }

  /** What the user may see. @throws `http-403` if not even the Pods of the context's namespace */
  async #extent(signal: AbortSignal): Promise<string> {
    const listing = (path: string): ReturnType<HttpsKubeClient['raw']> =>
      this.client.raw('GET', `/api/v1/${path}`, { signal });
    if ((await listing('pods?limit=1')).code === 403) this.onlyNamespace = this.#namespace;
    if ((await listing('nodes?limit=1')).code !== 403) {
      const { items } = await this.client.list({ group: '', version: 'v1', resource: 'nodes' }, { signal });
      return `${items.length} ${items.length === 1 ? 'node' : 'nodes'}`;
    }
    if (!this.onlyNamespace) return 'you may not list its nodes';
    await this.client.list({ group: '', version: 'v1', resource: 'pods', namespace: this.#namespace }, { signal });
    return `you may see only namespace ${this.#namespace}`;
  }

  get #how(): string {
    return this.isReadOnly ? 'read-only' : 'changes are allowed';
  }

  async #version(signal: AbortSignal): Promise<string> {
    const patience = AbortSignal.timeout(PATIENCE_MS);
    const answer = await this.client
      .raw('GET', '/version', { signal: AbortSignal.any([signal, patience]) })
      .catch((error: Error) => {
        throw patience.aborted ? Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' }) : error;
      });
    if (answer.code !== 200) throw new OrreryError(`http-${answer.code}`, `GET /version: ${answer.code}`);
    return (JSON.parse(answer.body) as { gitVersion: string }).gitVersion;
  }

  #reportOutage(): void {
    const outage = this.#architecture.current?.outage;
    if (outage) this.#setStatus({ state: 'degraded', message: outage });
    else if (this.#status.state === 'degraded')
      this.#setStatus({ state: 'running', message: `It is responding again; ${this.#how}` });
  }

  #setStatus(status: ClusterStatus): void {
    if (this.#isDisposed) return;
    this.#status = status;
    this.#onDidChangeStatus.fire(status);
  }
}
