import { OrreryError } from '../../base/errors/index.ts';
import type { Component } from '../machinery/component.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

/** A power switch cannot stand in for a static Pod whose manifest is broken or gone. */
export function expectContainer(sim: SimCluster, component: Component): void {
  // A component with a switch state of its own already waits for its container.
  if (component.running || component.isSwitchedOn !== undefined) return;
  const members = component.instances ?? [component];
  if (!members.every(({ id }) => sim.endedWithContainer(id))) return;
  throw new OrreryError('no-container', `${component.id} cannot start because its container is not running.`, {
    remedy: 'On its node, check its manifest in /etc/kubernetes/manifests and run `crictl ps -a`.',
  });
}
