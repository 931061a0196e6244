import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import { DisposableStore, Emitter, unlessAborted } from '../base/lifecycle/index.ts';
import type { Capabilities, Cluster, ClusterStatus, NodeShellCapability, Progress } from '../cluster/cluster.ts';
import { Connection, readCredentials } from '../cluster/kube-client/connection.ts';
import { HttpsKubeClient } from '../cluster/kube-client/kube-client.ts';
import type { NodeFactsCapability } from '../cluster/node-facts/capability.ts';
import type { Prompter } from '../cluster/ownership/capability.ts';
import { Ownership } from '../cluster/ownership/ownership.ts';
import type { Node } from '../contracts/k8s/index.ts';
import { REFERENCES } from '../explain/graph/references.ts';
import { logDefect, reasonOf } from '../shared/defect.ts';
import { describeCut } from '../shared/network-cuts.ts';
import { offerAuditLog } from './audit/offer.ts';
import { kindContainers } from './containers.ts';
import { execute } from './engine.ts';
import { Failover, isReadyOnNewConnection } from './failover.ts';
import { KindRequests } from './inside.ts';
import { KindMachines } from './machines.ts';
import { openNodeShell } from './node-shell.ts';
import { kindNodeFacts } from './node-facts/kind-node-facts.ts';
import { NodeParts } from './parts.ts';
import { controlPlanesOf, type KindNode, type KindProvider } from './provider.ts';
import { isSilent, refusingWhile } from './stopped-api.ts';
import { KindSwitches } from './switches.ts';
import { KindTrace } from './trace.ts';
import { NodeWires, type NodeAddresses } from './wires.ts';

/** Until the API server of a cluster that was just switched on answers. */
const PATIENCE_MS = 120_000;
const NODES = { group: '', version: 'v1', resource: 'nodes' };
const RETRY_MS = 500;
const LONGEST_ANSWER_MS = 5_000;

export interface KindClusterOptions {
  readonly name: string;
  readonly kind: KindProvider;
  readonly clock: Clock;
  readonly prompter?: Prompter;
}

/**
 * The `Cluster` port over one kind cluster, whoever made it.
 *
 * Capabilities: the trace (from its audit log, or from watches), switches of parts and slow wires by real means, a shell on each node, requests from
 * Pods and machines, images. Time is the real one.
 *
 * Docker may be restarted beneath it, and the cluster removed behind its back: its status says so, and that it is back.
 */
export class KindCluster implements Cluster {
  readonly provider = 'kind';
  readonly isReadOnly = false;
  readonly kubeconfigPath: string;
  readonly #name: string;
  readonly #kind: KindProvider;
  readonly #clock: Clock;
  readonly #onDidChangeStatus = new Emitter<ClusterStatus>();
  readonly onDidChangeStatus = this.#onDidChangeStatus.event;
  readonly #parts: NodeParts;
  readonly #machines: KindMachines;
  readonly #switches: KindSwitches;
  readonly #subscriptions = new DisposableStore();
  readonly #nodeFacts: NodeFactsCapability;
  readonly #wires: NodeWires;
  readonly #prompter: Prompter | undefined;
  readonly #life = new AbortController();
  #ownership: Ownership | undefined;
  /** Leads straight to the API server. */
  #directKubeconfig: string | undefined;
  #client: HttpsKubeClient | undefined;
  #inside: KindRequests | undefined;
  #trace: KindTrace | undefined;
  #failover: Failover | undefined;
  #nodes: readonly string[] = [];
  #controlPlanes: readonly string[] = [];
  #containers: readonly KindNode[] = [];
  #status: ClusterStatus;

  constructor({ name, kind, clock, prompter }: KindClusterOptions) {
    this.#prompter = prompter;
    this.#name = name;
    this.#kind = kind;
    this.#clock = clock;
    this.kubeconfigPath = kind.kubeconfigOf(name);
    this.#status = { state: 'starting', message: `Looking for ${name}` };
    this.#wires = new NodeWires({
      kind,
      where: () => this.#addresses(),
      onTrouble: (message) => this.#setStatus({ state: 'degraded', message }),
    });
    this.#parts = new NodeParts({
      kind,
      name,
      clock,
      onTrouble: (message) => this.#setStatus({ state: 'degraded', message }),
      onLook: (nodes) => {
        this.#containers = nodes;
        this.#machines.sawContainers(nodes);
        this.#looked(nodes);
      },
    });
    this.#nodeFacts = kindNodeFacts({
      clock,
      nodes: () => this.#containers,
      cuts: () => this.#machines.cuts(),
      execute: (node, command) => execute(kind.container(node), command),
    });
    this.#machines = new KindMachines({
      kind,
      name,
      parts: this.#parts,
      onTrouble: (message) => this.#setStatus({ state: 'degraded', message }),
    });
    this.#subscriptions.add(this.#machines.onDidChange(() => this.#looked(this.#containers)));
    this.#switches = new KindSwitches(this.#parts, this.#machines, async () => this.#failover?.settled());
  }

  get status(): ClusterStatus {
    return this.#status;
  }

  get client(): HttpsKubeClient {
    if (!this.#client) throw new OrreryError('not-started', 'The cluster has not started yet.');
    return this.#client;
  }

  capability<K extends keyof Capabilities>(name: K): Capabilities[K] | undefined {
    const own: Partial<Capabilities> = {
      components: this.#parts,
      machines: this.#machines,
      wires: this.#wires,
      ownership: this.#ownership,
      nodeFacts: this.#nodeFacts,
      nodeShell: this.#nodeShell(),
      containers: kindContainers((node, command) => execute(this.#kind.container(node), command)),
      ownImages: this.#kind.ownImages(this.#name),
      images: {
        load: async (images, progress, signal) =>
          this.#kind.load(this.#name, await this.#kind.missingImages(this.#name, images), progress, signal),
      },
      ...(this.#trace ? { trace: this.#trace.log } : {}),
      ...(this.#inside ? { inside: this.#inside } : {}),
    };
    return own[name] as Capabilities[K] | undefined;
  }

  /** Each node's own address and that of its Pods. */
  async #addresses(): Promise<readonly NodeAddresses[]> {
    const { items } = await this.client.list<Node>(NODES, { signal: AbortSignal.timeout(LONGEST_ANSWER_MS) });
    return items.map(({ metadata, spec, status }) => ({
      node: metadata!.name!,
      addresses: [
        ...(status?.addresses ?? []).flatMap(({ type, address }) =>
          type === 'InternalIP' && !address.includes(':') ? [address] : [],
        ),
        ...(spec?.podCIDR ? [spec.podCIDR] : []),
      ],
    }));
  }

  /** Switches its nodes on where they are off, and waits for the API server unless that is stopped. */
  async start(progress: Progress, signal: AbortSignal): Promise<void> {
    try {
      progress.report('Starting its nodes', 0.2);
      await unlessAborted(this.#kind.start(this.#name, signal), signal);
      signal.throwIfAborted();
      const cluster = await this.#kind.get(this.#name);
      this.#nodes = cluster.nodes.map(({ name }) => name);
      this.#controlPlanes = controlPlanesOf(cluster);
      progress.report('Fetching its kubeconfig', 0.4);
      const kubeconfig = await this.#kind.kubeconfig(this.#name);
      signal.throwIfAborted();
      this.#client = await this.#connect(kubeconfig);
      this.#inside = new KindRequests({
        client: this.#client,
        controlPlanes: this.#controlPlanes,
        controlPlane: () => this.#servers()[0] ?? this.#nodes[0]!,
        nodes: () => this.#nodes,
        container: (node) => this.#kind.container(node),
      });
      progress.report('Waiting for the API server', 0.5);
      const silence = await this.#silence(signal);
      signal.throwIfAborted();
      // With its components known, the user can repair it: there are switches and node shells.
      if (silence && !this.#parts.inspect('kube-apiserver')) throw silence;
      await this.#switches.refresh();
    } catch (error) {
      this.#setStatus({ state: 'failed', message: reasonOf(error) });
      throw error;
    }
    this.#showComponents();
    this.#subscriptions.add(
      this.#client.watchAll<Node>(NODES, (nodes) => this.#machines.sawNodeObjects([...nodes.values()])),
    );
    const controlPlanes = new Map(this.#controlPlanes.map((node) => [node, this.#kind.container(node)]));
    this.#trace = new KindTrace(controlPlanes, this.#client, this.#clock);
    await this.#trace.start();
    this.#parts.watch();
    if (this.#prompter && !this.hasAuditLog)
      void offerAuditLog(this.#prompter, () => this.enableAuditLog(), this.#life.signal);
  }

  get hasAuditLog(): boolean {
    return this.#trace?.hasAuditLog ?? false;
  }

  /** Restarts the API server. */
  async enableAuditLog(): Promise<void> {
    if (this.#servers().length < this.#controlPlanes.length)
      throw new OrreryError('no-audit', 'Start kube-apiserver and etcd first, on every control plane node.');
    await this.#trace?.enableAuditLog();
  }

  #servers(): string[] {
    return this.#switches.serversWithout(this.#switches.switchedOff());
  }

  async #connect(kubeconfig: string): Promise<HttpsKubeClient> {
    const credentials = readCredentials(kubeconfig);
    this.#directKubeconfig = kubeconfig;
    const connection = new Connection(credentials, 'orrery/0.1');
    const anonymous = new Connection({ server: credentials.server, authority: credentials.authority }, 'orrery/0.1');
    if (this.#controlPlanes.length > 1)
      this.#failover = new Failover({
        clock: this.#clock,
        signal: this.#life.signal,
        probe: () => isReadyOnNewConnection(credentials),
        closeConnections: () => [connection, anonymous].forEach((one) => one.closeSockets()),
      });
    this.#ownership = new Ownership({
      references: REFERENCES,
      kubeconfigPath: this.kubeconfigPath,
      credentials,
      // kubeadm signs servers and clients with one authority.
      clientAuthority: credentials.authority,
      // The port may change when the engine restarts; the authority is new only in a new cluster.
      identity: credentials.authority ?? '',
      connection,
      anonymous,
      isServerSilent: () => isSilent(credentials),
      components: this.#switches,
      prompter: this.#prompter,
      clock: this.#clock,
    });
    await this.#ownership.start(kubeconfig);
    const channel = refusingWhile(() => this.#switches.isApiStopped, this.#ownership.channel);
    return new HttpsKubeClient(channel, this.#clock, undefined, {});
  }

  /** A kind cluster has no way back: it is deleted and made anew, which the chooser offers. */
  async reset(): Promise<void> {
    throw new OrreryError('no-reset', `${this.#name} cannot be reset.`, {
      remedy: 'Delete it and create it again.',
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#life.abort();
    this.#subscriptions.dispose();
    this.#trace?.dispose();
    this.#parts.dispose();
    this.#client?.dispose();
    this.#ownership?.dispose();
    // The file keeps working without the relay.
    if (this.#directKubeconfig) writeWhole(this.kubeconfigPath, this.#directKubeconfig);
    this.#directKubeconfig = undefined;
    this.#onDidChangeStatus.dispose();
    // Nothing outside Orrery would show a cut. If this fails, the next start removes it.
    if (this.#machines.cuts().length > 0) await this.#machines.setCuts([]).catch(logDefect);
    this.#machines.dispose();
  }

  /** @returns why the API server does not answer; undefined if it does, or is stopped */
  async #silence(signal: AbortSignal): Promise<OrreryError | undefined> {
    for (const end = this.#clock.now() + PATIENCE_MS; ; await this.#clock.sleep(RETRY_MS, signal)) {
      // A node that is still booting cannot be surveyed yet.
      await unlessAborted(this.#switches.refresh().catch(logDefect), signal);
      if (this.#switches.isApiStopped) return undefined;
      // Docker takes connections to a machine on which nobody listens yet: without a limit of its own such a request waits for ever.
      const enough = new AbortController();
      const timer = this.#clock.schedule(LONGEST_ANSWER_MS, () => enough.abort());
      const answer = await this.client
        .raw('GET', '/readyz', { signal: AbortSignal.any([signal, enough.signal]) })
        .catch((error: NodeJS.ErrnoException) => ({
          code: 0,
          body: enough.signal.aborted ? 'no response' : (error.code ?? error.message),
        }));
      timer.dispose();
      if (answer.code === 200) return undefined;
      signal.throwIfAborted();
      if (this.#clock.now() >= end)
        return new OrreryError(
          'no-answer',
          `The API server of ${this.#name} does not answer (${answer.code || answer.body}).`,
          { remedy: `docker logs ${this.#nodes[0] ?? ''} shows details.` },
        );
    }
  }

  #nodeShell(): NodeShellCapability {
    return {
      nodes: () => this.#nodes,
      open: (node, command) =>
        this.#nodes.includes(node) ? openNodeShell(this.#kind.container(node), command) : undefined,
    };
  }

  /** Whoever froze or stopped a machine (we, a person, a Docker that was restarted): it is told, and that it is back. */
  #looked(nodes: readonly KindNode[]): void {
    this.#failover?.sawServers(this.#servers());
    if (this.#status.state !== 'running' && this.#status.state !== 'degraded') return;
    const away = nodes.filter(({ state }) => state !== 'running');
    if (away.length === 0) return this.#showComponents();
    const words = away.map(({ name, state }) => `${name} is ${state === 'paused' ? 'frozen' : 'switched off'}`);
    const message = `${words.join(', ')}. Start it in the cluster menu, or run: lab node start ${away[0]!.name}`;
    this.#setStatus({ state: 'degraded', message });
  }

  #showComponents(): void {
    const stopped = this.#switches.blockingComponent;
    if (stopped) {
      const message = `${stopped} is stopped. To start it, run: lab component start ${stopped}`;
      return this.#setStatus({ state: 'degraded', message });
    }
    if (this.#switches.isApiStopped && this.#machines.cuts().length > 0) {
      const message = `${this.#machines.cuts().map(describeCut).join('. ')}. To undo it, run: lab network heal`;
      return this.#setStatus({ state: 'degraded', message });
    }
    this.#setStatus({
      state: 'running',
      message: `${this.#nodes.length} ${this.#nodes.length === 1 ? 'node' : 'nodes'} as containers on this computer`,
    });
  }

  #setStatus(status: ClusterStatus): void {
    if (status.state === this.#status.state && status.message === this.#status.message) return;
    this.#status = status;
    this.#onDidChangeStatus.fire(status);
  }
}
