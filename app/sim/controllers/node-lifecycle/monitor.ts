import { waited } from '../../../shared/elapsed.ts';
import { rfc3339 } from '../../../base/clock/index.ts';
import type { Countdown } from '../../../contracts/explain/timers.ts';
import type { Node, NodeCondition, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import { leases, nodes, pods } from '../../client/resource-types.ts';
import { isNotFound } from '../../machinery/status.ts';
import type { ControllerContext } from '../context.ts';
import { NodeHealth, readyOf } from './node-health.ts';
import { NOT_READY, UNREACHABLE, hasTaint, swapTaints } from './node-taints.ts';
import { Zones, zoneOf } from './zones.ts';

const NOT_COUNTED = 'node.kubernetes.io/exclude-disruption';

/** Looks at all nodes every few seconds, and decides whose Pods have to go. models nodelifecycle: monitorNodeHealth, doNoExecuteTaintingPass */
export class NodeMonitor {
  readonly #context: ControllerContext;
  readonly #health: NodeHealth;
  readonly #zones: Zones;
  #known = new Map<string, Stored<Node>>();
  /** The last watch event of each node: the cause of what the monitor's timers do to it. */
  readonly #news = new Map<string, Cause>();
  #lookedAt = Infinity;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#health = new NodeHealth(context.settings);
    this.#zones = new Zones(context.settings);
  }

  heard(name: string, cause: Cause): void {
    this.#news.set(name, cause);
  }

  /** Only the simulator's clock jumps. No node had a chance to report in that time. */
  #forgiveJump(): void {
    const { clock, settings } = this.#context;
    const lateMs = clock.now() - this.#lookedAt - settings.nodeMonitorPeriodMs;
    if (lateMs > settings.nodeMonitorGracePeriodMs) this.#health.forgive(clock.now());
    this.#lookedAt = clock.now();
  }

  async look(): Promise<void> {
    this.#forgiveJump();
    const all = this.#context.informers.of(nodes).list();
    await this.#greet(all);
    const conditions = new Map<string, (NodeCondition | undefined)[]>();
    for (const node of all) {
      const cause = this.#causeOf(node.metadata.name);
      // One that cannot be written just now is looked at again next time.
      const ready = await this.#lookAt(node, cause).catch(() => readyOf(node));
      if (node.metadata.labels?.[NOT_COUNTED] === undefined)
        conditions.set(zoneOf(node), [...(conditions.get(zoneOf(node)) ?? []), ready]);
    }
    const change = this.#zones.count(conditions);
    if (change === 'entered')
      for (const node of all) await this.#markReachable(node, this.#causeOf(node.metadata.name));
    if (change === 'left') this.#health.forgive(this.#context.clock.now());
  }

  /** When each Ready node becomes NotReady if no heartbeat comes. */
  countdowns(): Countdown[] {
    return [...this.#known.keys()].flatMap((name) => this.#health.countdown(name, this.#context.clock.now()) ?? []);
  }

  /** Gives those a NoExecute taint whose turn it is. Returns how long until the next one's. */
  async evict(): Promise<number> {
    const { client, clock, informers } = this.#context;
    const { names, nextAt } = this.#zones.take(clock.now());
    for (const name of names) {
      const node = informers.of(nodes).get(name);
      const status = node && readyOf(node)?.status;
      if (status === 'False') await swapTaints(client, clock, node!, [NOT_READY], [UNREACHABLE], this.#causeOf(name));
      if (status === 'Unknown') await swapTaints(client, clock, node!, [UNREACHABLE], [NOT_READY], this.#causeOf(name));
    }
    return nextAt - clock.now();
  }

  /** A missing heartbeat is not a message, so the trace links straight to the kubelet's stop. */
  #causeOf(name: string): Cause {
    const stop = this.#context.client.transport.stopOf?.(`kubelet/${name}`) ?? [];
    return stop.length > 0 ? stop : (this.#news.get(name) ?? []);
  }

  async #greet(all: readonly Stored<Node>[]): Promise<void> {
    const now = new Map(all.map((node) => [node.metadata.name, node]));
    for (const [name, node] of now) {
      if (this.#known.has(name)) continue;
      this.#say(node, 'RegisteredNode', `Registered Node ${name} in Controller`);
      await this.#markReachable(node, this.#causeOf(name));
    }
    for (const [name, node] of this.#known)
      if (!now.has(name)) this.#say(node, 'RemovingNode', `Removing Node ${name} from Controller`);
    for (const name of this.#news.keys()) if (!now.has(name)) this.#news.delete(name);
    this.#known = now;
  }

  async #lookAt(node: Stored<Node>, cause: Cause): Promise<NodeCondition | undefined> {
    const { client, clock, informers, events } = this.#context;
    const { name } = node.metadata;
    const conditions = this.#health.observe(node, informers.of(leases).get(`kube-node-lease/${name}`), clock.now());
    if (conditions) {
      const waitedMs = this.#context.settings.nodeMonitorGracePeriodMs;
      const grounds = { plain: `${name} has sent no heartbeat for over ${waited(waitedMs)}`, waitedMs };
      const decided = client.because('has stopped renewing its Lease', nodes, node, cause, grounds);
      await client.patch(nodes, undefined, name, { status: { conditions } }, decided, 'status');
    }
    const ready = conditions?.find(({ type }) => type === 'Ready') ?? readyOf(node);
    if (!ready) return undefined;
    await this.#setTaints(node, ready, cause);
    if (conditions && readyOf(node)?.status === 'True') {
      const fields = { logger: 'node-lifecycle-controller', status: 'NodeNotReady', node: name };
      client.log.v(2)?.info('controller_utils.go:185', 'Recording status change event message for node', fields);
      events.event(
        { kind: 'Node', apiVersion: 'v1', metadata: node.metadata },
        'Normal',
        'NodeNotReady',
        `Node ${name} status is now: NodeNotReady`,
        cause,
      );
      await this.#markPodsNotReady(name, cause);
    }
    return ready;
  }

  /** models processTaintBaseEviction, markNodeForTainting */
  async #setTaints(node: Stored<Node>, { status }: NodeCondition, cause: Cause): Promise<void> {
    const { client, clock } = this.#context;
    if (status === 'True') return this.#markReachable(node, cause);
    const [wanted, other] = status === 'False' ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
    if (hasTaint(node, other)) return swapTaints(client, clock, node, [wanted], [other], cause);
    if (!hasTaint(node, wanted)) this.#zones.remove(node);
    this.#zones.add(node);
  }

  async #markReachable(node: Stored<Node>, cause: Cause): Promise<void> {
    await swapTaints(this.#context.client, this.#context.clock, node, [], [UNREACHABLE, NOT_READY], cause);
    this.#zones.remove(node);
  }

  /** models pkg/controller/util/node: MarkPodsNotReady */
  async #markPodsNotReady(name: string, cause: Cause): Promise<void> {
    const { client, clock, informers, events } = this.#context;
    for (const pod of informers.of(pods).by('node', name)) {
      if (pod.status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True') continue;
      const condition = { type: 'Ready', status: 'False', lastTransitionTime: rfc3339(clock.now()) };
      try {
        await client.patch(
          pods,
          pod.metadata.namespace,
          pod.metadata.name,
          { status: { conditions: [condition] } },
          cause,
          'status',
        );
      } catch (error) {
        if (isNotFound(error)) continue;
        throw error;
      }
      events.event(
        { kind: 'Pod', apiVersion: 'v1', metadata: pod.metadata },
        'Warning',
        'NodeNotReady',
        'Node is not ready',
        cause,
      );
    }
  }

  /** models nodeutil.RecordNodeEvent */
  #say(node: Stored<Node>, reason: string, text: string): void {
    this.#context.events.event(
      { kind: 'Node', apiVersion: 'v1', metadata: node.metadata },
      'Normal',
      reason,
      `Node ${node.metadata.name} event: ${text}`,
      this.#causeOf(node.metadata.name),
    );
  }
}
