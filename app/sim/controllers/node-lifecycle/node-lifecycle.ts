import type { Cause } from '../../../contracts/trace/index.ts';
import { ControlLoop, type Reconciled } from '../../client/control-loop.ts';
import { leases, nodes } from '../../client/resource-types.ts';
import type { Controller, ControllerContext } from '../context.ts';
import { NodeMonitor } from './monitor.ts';
import { staleLabels } from './node-labels.ts';
import { staleNoScheduleTaints, swapTaints } from './node-taints.ts';

/** How often it is seen whether a node's turn has come. models nodelifecycle/scheduler: NodeEvictionPeriod */
const EVICTION_PERIOD_MS = 100;
/** Keys beside the names of nodes: no node is called so. */
const MONITOR = '(monitor)';
const EVICTIONS = '(evictions)';

/**
 * Listens to the nodes' heartbeats. A silent node becomes Unknown, is tainted, and its Pods are no longer ready; whoever
 * does not tolerate the taint is evicted by the taint eviction loop.
 *
 * ```
 *   news of a node ──▶ NoSchedule taints by its conditions, labels      at once
 *   every 5 s      ──▶ silence, NoExecute taints that go ──▶ queue of the zone ──▶ NoExecute taints that come
 * ```
 *
 * models pkg/controller/nodelifecycle
 */
export const nodeLifecycleController: Controller = {
  name: 'nodelifecycle',
  flagNames: ['node-lifecycle-controller', 'nodelifecycle'],
  serviceAccount: 'node-controller',
  start(context) {
    const worker = new NodeWorker(context);
    const loop = new ControlLoop('nodelifecycle', context.clock, worker, 2);
    worker.wake = () => loop.queue.addAfter(EVICTIONS, EVICTION_PERIOD_MS, []);
    const { informers } = context;
    const onNews = (name: string, cause: Cause): void => {
      worker.monitor.heard(name, cause);
      loop.queue.add(name, cause);
    };
    informers.of(nodes).handle({
      onAdd: (node, cause) => onNews(node.metadata.name, cause),
      onUpdate: (node, _, cause) => onNews(node.metadata.name, cause),
    });
    informers.of(leases);
    loop.queue.add(MONITOR, []);
    return loop;
  },
};

class NodeWorker {
  readonly monitor: NodeMonitor;
  wake: () => void = () => {};
  readonly #context: ControllerContext;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.monitor = new NodeMonitor(context);
  }

  async reconcile(key: string, cause: Cause): Promise<Reconciled | void> {
    if (key === MONITOR) return this.#look();
    if (key === EVICTIONS) return this.#evict();
    const { informers, client, clock } = this.#context;
    const node = informers.of(nodes).get(key);
    if (!node) return;
    const { missing, surplus } = staleNoScheduleTaints(node);
    if (missing.length + surplus.length > 0) await swapTaints(client, clock, node, missing, surplus, cause);
    const labels = staleLabels(node);
    if (labels) await client.patch(nodes, undefined, key, { metadata: { labels } }, cause);
  }

  async #look(): Promise<Reconciled> {
    const { informers } = this.#context;
    if (!informers.of(nodes).synced || !informers.of(leases).synced) return { requeueAfterMs: EVICTION_PERIOD_MS };
    await this.monitor.look();
    this.wake();
    return { requeueAfterMs: this.#context.settings.nodeMonitorPeriodMs, countdowns: this.monitor.countdowns() };
  }

  async #evict(): Promise<{ requeueAfterMs: number } | void> {
    const waitMs = await this.monitor.evict();
    if (Number.isFinite(waitMs)) return { requeueAfterMs: Math.max(waitMs, EVICTION_PERIOD_MS) };
  }
}
