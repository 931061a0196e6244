import { parseTime, rfc3339 } from '../../../base/clock/index.ts';
import type { Countdown } from '../../../contracts/explain/timers.ts';
import type { Lease, Node, NodeCondition, Stored } from '../../../contracts/k8s/index.ts';
import type { ControllerSettings } from '../settings.ts';

/** Conditions that only a kubelet can vouch for. */
const WATCHED: readonly string[] = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

interface Health {
  readonly ready: NodeCondition | undefined;
  readonly renewed: string | undefined;
  readonly heardAt: number;
}

export const readyOf = (node: Stored<Node>): NodeCondition | undefined =>
  node.status?.conditions?.find(({ type }) => type === 'Ready');

/**
 * When each node was last heard of, by our own clock: the node's may be wrong. A lease that is renewed and a heartbeat that
 * changes are signs of life. What is known of a name outlives its Node: one that is made anew soon may be silent at once.
 *
 * models nodelifecycle: nodeHealthData, tryUpdateNodeHealth
 */
export class NodeHealth {
  readonly #nodes = new Map<string, Health>();
  readonly #settings: ControllerSettings;

  constructor(settings: ControllerSettings) {
    this.#settings = settings;
  }

  /** Looks at a node. Returns its conditions when they have to be changed, because nothing was heard of it for too long. */
  observe(node: Stored<Node>, lease: Stored<Lease> | undefined, now: number): NodeCondition[] | undefined {
    const { name, creationTimestamp } = node.metadata;
    const ready = readyOf(node);
    const known = this.#nodes.get(name);
    const heardAt = known?.heardAt ?? (ready ? now : parseTime(creationTimestamp!));
    const isNews =
      ready !== undefined && known !== undefined && known.ready?.lastHeartbeatTime !== ready.lastHeartbeatTime;
    const renewed = lease?.spec?.renewTime;
    const isRenewed = renewed !== undefined && (known?.renewed === undefined || known.renewed < renewed);
    const health = {
      ready,
      heardAt: isNews || isRenewed ? now : heardAt,
      renewed: isRenewed ? renewed : known?.renewed,
    };
    this.#nodes.set(name, health);
    if (
      now <=
        health.heardAt + (ready ? this.#settings.nodeMonitorGracePeriodMs : this.#settings.nodeStartupGracePeriodMs) ||
      ready?.status === 'Unknown'
    )
      return undefined;
    const conditions = silent(node, now);
    this.#nodes.set(name, { ...health, ready: conditions.find(({ type }) => type === 'Ready') });
    return conditions;
  }

  /** For a node that is Ready: the look at which its silence will have been too long. Call it at a look. */
  countdown(name: string, now: number): Countdown | undefined {
    const { nodeMonitorGracePeriodMs: grace, nodeMonitorPeriodMs: period } = this.#settings;
    const health = this.#nodes.get(name);
    if (health?.ready?.status !== 'True') return undefined;
    const looks = Math.floor((health.heardAt + grace - now) / period) + 1;
    return { end: 'not-ready', object: { kind: 'Node', name }, since: health.heardAt, dueAt: now + looks * period };
  }

  /** As if all had been heard of just now: the silence was ours. */
  forgive(now: number): void {
    for (const [name, health] of this.#nodes) this.#nodes.set(name, { ...health, heardAt: now });
  }
}

/** The conditions of a node that nothing is known of, in the order in which they stand. */
function silent(node: Stored<Node>, now: number): NodeCondition[] {
  const known = node.status?.conditions ?? [];
  const lastTransitionTime = rfc3339(now);
  const missing = WATCHED.filter((type) => !known.some((condition) => condition.type === type));
  return [
    ...known.map((condition): NodeCondition =>
      !WATCHED.includes(condition.type) || condition.status === 'Unknown'
        ? condition
        : {
            ...condition,
            status: 'Unknown',
            reason: 'NodeStatusUnknown',
            message: 'Kubelet stopped posting node status.',
            lastTransitionTime,
          },
    ),
    ...missing.map((type): NodeCondition => ({
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
      message: 'Kubelet never posted node status.',
      lastHeartbeatTime: node.metadata.creationTimestamp,
      lastTransitionTime,
    })),
  ];
}
