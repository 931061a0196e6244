import { DisposableStore, Emitter, type Disposable } from '../../../base/lifecycle/index.ts';
import type { ControlPlaneServer } from '../../addons/control-plane/programs.ts';
import type { ExtensionApi } from '../../apiserver/aggregator/extension-api.ts';
import type { ObjectReader } from '../../apiserver/interfaces.ts';
import type { Notices } from '../../apiserver/notices.ts';
import type { OutboundGate } from '../../apiserver/outbound/outbound-gate.ts';
import type { ApiServer } from '../../apiserver/server.ts';
import { InProcessTransport } from '../../apiserver/transport/in-process.ts';
import type { Upstream } from '../../apiserver/transport/route.ts';
import type { WatchCache } from '../../apiserver/watch-cache/watch-cache.ts';
import { InstanceGroup } from '../../machinery/instances.ts';
import type { Caller, Transport } from '../../machinery/transport.ts';
import type { SimCluster } from '../sim-cluster.ts';

/** All API servers. Orrery itself is on no machine: it uses the active one, which has the committed state. */
export class ApiServers extends InstanceGroup<ApiServer> {
  readonly #life = new DisposableStore();
  readonly #onDidChangeActive = this.#life.add(new Emitter<void>());
  readonly onDidChangeActive = this.#onDidChangeActive.event;
  readonly #nodes: readonly ControlPlaneServer[];
  readonly #sim: Pick<SimCluster, 'trace' | 'clock'>;
  #active: ControlPlaneServer;
  #upstream: Upstream;

  /** Unlike `cache`, it may be kept. */
  readonly reader: ObjectReader = {
    get: (storage, namespace, name) => this.cache.get(storage, namespace, name),
    list: (storage, namespace) => this.cache.list(storage, namespace),
    withField: (storage, field, value) => this.cache.withField(storage, field, value),
  };

  constructor(nodes: readonly ControlPlaneServer[], sim: Pick<SimCluster, 'trace' | 'clock'>) {
    super(nodes.map(({ apiServer }) => apiServer));
    this.#nodes = nodes;
    this.#sim = sim;
    this.#active = nodes[0]!;
    this.#upstream = this.#connect();
    for (const source of [this, ...nodes.map(({ etcd }) => etcd)])
      this.#life.add(source.onDidChange(() => this.#chooseActive()));
  }

  override get active(): ApiServer {
    return this.#active.apiServer.component;
  }

  /** The committed state, also while no server runs. */
  get cache(): WatchCache {
    return (this.#nodes.find(({ etcd }) => etcd.isCurrent) ?? this.#active).apiServer.component.cache;
  }

  get notices(): Notices {
    return this.active.notices;
  }

  get outbound(): OutboundGate {
    return this.active.outbound;
  }

  transport(caller: Caller): Transport {
    return new InProcessTransport(caller, () => this.#upstream, this.#sim.trace, this.#sim.clock);
  }

  extend(api: ExtensionApi): Disposable {
    const registrations = new DisposableStore();
    for (const { component } of this.instances) registrations.add(component.extend(api));
    return registrations;
  }

  override dispose(): void {
    this.#life.dispose();
    for (const { component } of this.instances) component.close();
  }

  #connect(): Upstream {
    return { ...this.active.upstream, onDidDrop: this.onDidChangeActive };
  }

  #chooseActive(): void {
    const current = [this.#active, ...this.#nodes].filter(({ etcd }) => etcd.isCurrent);
    const running = current.filter(({ apiServer }) => apiServer.running);
    const best = running.find(({ etcd }) => etcd.hasQuorum) ?? running[0] ?? current[0];
    if (!best || best === this.#active) return;
    this.#active = best;
    this.#upstream = this.#connect();
    this.#onDidChangeActive.fire();
  }
}
