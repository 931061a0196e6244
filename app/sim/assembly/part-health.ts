import type { PartHealth } from '../apiserver/handlers/component-status.ts';
import type { Component } from '../machinery/component.ts';
import type { SimCluster } from './sim-cluster.ts';

/** The ports of kubeadm's parts, and what it is like to knock where nobody listens. */
export function partHealth(sim: SimCluster, node: string): readonly PartHealth[] {
  const { controllerManager, scheduler } = sim.controlPlane.nodes.find(({ name }) => name === node)!;
  const members = sim.controlPlane.balancer ? [{ name: node }] : sim.etcd.members.list;
  const refused = (port: number): string =>
    `Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: connect: connection refused`;
  const of = (name: string, { running }: Component, port: number): PartHealth => ({
    name,
    healthy: running,
    message: running ? 'ok' : refused(port),
  });
  return [
    of('controller-manager', controllerManager, 10_257),
    of('scheduler', scheduler, 10_259),
    ...members.map(({ name }, index): PartHealth =>
      sim.etcd.members.hasLeader(name)
        ? { name: `etcd-${index}`, healthy: true, message: 'ok' }
        : { name: `etcd-${index}`, healthy: false, error: 'context deadline exceeded' },
    ),
  ];
}
