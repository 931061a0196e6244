import type { Timeline } from '../durability/timeline.ts';
import type { NodeConfig, NodeRole } from '../kubelet/node-status/node-status.ts';
import type { SimClusterOptions } from './sim-cluster.ts';

export const CONTROL_PLANE = 'control-plane';
const GIGABYTE = 1024 ** 3;

/** How many machines, and what was installed: decided once, when the cluster is made. */
export type Shape = Pick<
  SimClusterOptions,
  'workers' | 'controlPlanes' | 'etcdMembers' | 'zones' | 'addons' | 'cloud' | 'storage'
>;
const SHAPE = '/sim/shape';

/** Equal shapes get the same fields in the same order. */
export function withDefaults(shape: Shape): Shape {
  const { workers, controlPlanes = 1, etcdMembers = 1, zones, addons = [], cloud = false, storage = false } = shape;
  return {
    workers,
    etcdMembers,
    addons,
    cloud,
    storage,
    ...(zones && { zones }),
    ...(controlPlanes > 1 && { controlPlanes }),
  };
}

export function shapeOf(timeline: Timeline, wanted: Shape): Shape {
  const known = timeline.get<Shape>(SHAPE);
  if (known) return known;
  const shape = withDefaults(wanted);
  timeline.put(SHAPE, shape);
  return shape;
}

function zoneName(index: number): string {
  return `orrery-1${String.fromCharCode('a'.charCodeAt(0) + index)}`;
}

/** Further control plane nodes and etcd machines come after the workers, so that those keep their addresses. */
export function machinesOf({ workers, controlPlanes = 1, etcdMembers = 1, zones }: Shape): readonly NodeConfig[] {
  const names: readonly (readonly [string, NodeRole])[] = [
    [CONTROL_PLANE, 'control-plane'],
    ...Array.from({ length: workers }, (_, index) => [`worker-${index + 1}`, 'worker'] as const),
    ...Array.from(
      { length: controlPlanes - 1 },
      (_, index) => [`${CONTROL_PLANE}-${index + 2}`, 'control-plane'] as const,
    ),
    ...Array.from({ length: etcdMembers - 1 }, (_, index) => [`member-${index + 2}`, 'etcd'] as const),
  ];
  return names.map(([name, role], index) => ({
    name,
    role,
    // etcd's members follow the control plane in a round of their own, so that they share no zone needlessly.
    ...(zones && { zone: zoneName((index > workers ? index - workers : index) % zones) }),
    address: `172.18.${(index + 2) >> 8}.${(index + 2) & 255}`,
    podCIDR: `10.${244 + (index >> 8)}.${index & 255}.0/24`,
    cpus: 4,
    memory: 8 * GIGABYTE,
  }));
}
