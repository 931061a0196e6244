// The cluster at an earlier moment. Only what cannot have changed since comes from the present.
import type { StoppedComponent } from '../../contracts/explain/frame.ts';
import type { PastCluster, PastSwitches } from '../../contracts/ipc/journey.ts';
import type { ClusterSnapshot, MachineView, PartView } from '../../contracts/ipc/map.ts';
import { withRolesAsRead } from '../diagram/nodes.ts';
import { poweredOffNodes } from '../diagram/workloads.ts';

export interface EarlierMoment {
  readonly revision: number;
  /** More exact than the revision, which a switch does not change. */
  readonly stopped?: readonly StoppedComponent[] | undefined;
}

export function earlierCluster(
  present: ClusterSnapshot,
  { stoppedIds, faults, ...objects }: PastCluster & PastSwitches,
  { revision, stopped }: EarlierMoment,
): ClusterSnapshot {
  const stoppedThen = stopped ?? stoppedParts(present.parts, { stoppedIds, faults });
  const parts = present.parts.map(({ id, absence, isCrashing, lacksCri }): PartView => {
    const then = stoppedThen.find((part) => part.id === id);
    return {
      id,
      running: !then,
      isNodeOff: then?.isNodeOff,
      absence: then && absence,
      lacksCri: then && !then.isNodeOff && lacksCri,
      isCrashing: then && !then.isNodeOff && isCrashing,
      now: then ? 'stopped' : '',
    };
  });
  const off = poweredOffNodes(parts);
  const machines = present.machines?.map((machine) => ({
    ...machine,
    hasPower: !off.has(machine.name),
    running: runningThen(machine, objects),
  }));
  const cuts = faults?.cuts ?? [];
  const nodes = withRolesAsRead(objects.nodes, present.architecture);
  const cluster = { ...present, ...objects, nodes, revision, parts, ...(machines && { machines, cuts }) };
  const hadSameRoles =
    revision >= (present.rolesSince ?? Infinity) &&
    parts.every(({ running }, index) => running === present.parts[index]!.running);
  if (!hadSameRoles) return { ...cluster, leaseHolders: undefined };
  return { ...cluster, parts: parts.map((part, index) => ({ ...part, role: present.parts[index]!.role })) };
}

function stoppedParts(parts: readonly PartView[], { stoppedIds, faults }: PastSwitches): StoppedComponent[] {
  return parts.flatMap(({ id, running, isNodeOff }) => {
    if (faults?.off.includes(id.split('/')[1] ?? '')) return { id, isNodeOff: true };
    return (stoppedIds?.includes(id) ?? (!running && !isNodeOff)) ? { id } : [];
  });
}

/** What ran is not kept. But a Pod that runs now, and had started by then, ran then too. */
function runningThen({ name, running }: MachineView, { pods, timers }: PastCluster): MachineView['running'] {
  const ran = running?.filter(({ startedAt = Infinity }) => startedAt <= (timers?.now ?? 0));
  const served = pods.filter(({ node, ready, isStatic }) => node === name && ready && !isStatic);
  // One that has ended since may have run, so the list would be incomplete.
  return served.every(({ uid }) => ran?.some((pod) => pod.uid === uid)) ? ran : undefined;
}
