import type { MachinesCapability } from '../../cluster/machines.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

export function simMachineAccess(
  current: () => SimCluster,
  ifStarted: () => SimCluster | undefined,
  onDidChange: MachinesCapability['onDidChange'],
): MachinesCapability {
  return {
    list: () => ifStarted()?.machines.list() ?? [],
    cuts: () => ifStarted()?.network.links.cuts ?? [],
    onDidChange,
    async setPower(nodes, on) {
      const { machines, clock } = current();
      for (const node of nodes) machines.setPower(node, on);
      await clock.settle();
    },
    async setCuts(cuts) {
      const { machines, clock } = current();
      machines.setCuts(cuts);
      await clock.settle();
    },
  };
}
