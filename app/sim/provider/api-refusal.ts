import type { ApiRefusal } from '../../cluster/cluster.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { Component } from '../machinery/component.ts';
import type { Log } from '../machinery/logging/log.ts';

/** Present once a running component has logged that it cannot use the API server, and while that holds. */
export function apiRefusal(sim: SimCluster, id: string): ApiRefusal | undefined {
  const { routes } = sim.controlPlane;
  const [name = '', node = routes.endpoint.name] = id.split('/');
  const client = clientOn(sim, name, node);
  const refusal = client?.running ? routes.refusal(node, client.id) : undefined;
  const line = refusal && client?.log.lastErrorWith(refusal.errors);
  return refusal && line ? { kind: refusal.kind, line } : undefined;
}

function clientOn(sim: SimCluster, name: string, node: string): (Component & { readonly log: Log }) | undefined {
  const plane = sim.controlPlane.nodes.find((one) => one.name === node);
  if (name === 'kube-scheduler') return plane?.scheduler.component;
  if (name === 'kube-controller-manager') return plane?.controllerManager.component;
  const machine = sim.nodes.find(({ config }) => config.name === node);
  if (name === 'kubelet') return machine?.kubelet;
  return name === 'kube-proxy' ? machine?.kubeProxy : undefined;
}
