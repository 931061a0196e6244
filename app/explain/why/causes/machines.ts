// Kubernetes sees only silence, whether a machine is off or cut off. Orrery knows which.
import type { NetworkCut } from '../../../contracts/ipc/map.ts';
import { describeCut, isCut, OUTSIDE } from '../../../shared/network-cuts.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

/** The nodes of the API servers behind a load balancer. Empty with a single control plane machine, and on a context. */
export const balancedServers = ({ components }: Investigation): string[] =>
  components
    .filter(({ id, absence }) => id.startsWith('kube-apiserver/') && !absence)
    .map(({ id }) => id.split('/')[1]!);

/** Of several, one that is ready. Undefined where Orrery does not control the machines. */
export function apiServerNode({ machines, components }: Investigation): string | undefined {
  const ready = components.find(({ role }) => role === 'ready')?.id.split('/')[1];
  return ready ?? machines.find(({ role }) => role === 'control-plane')?.name;
}

export function poweredOff(node: string | undefined, context: Investigation): Finding | undefined {
  if (context.machines.find(({ name }) => name === node)?.hasPower !== false) return undefined;
  return context.once(`power ${node}`, () => ({
    summary: `The machine of node ${node} has no power, so nothing runs there.`,
    component: `node/${node}`,
    evidence: [`To switch it on: lab node start ${node}`],
  }));
}

export function cutBetween(a: string | undefined, b: string | undefined, context: Investigation): Finding | undefined {
  if (!a || !b) return undefined;
  const cut = context.cuts.find((one) => isCut([one], a, b));
  return cut && findingOf(cut);
}

/** A client's way leads through the load balancer, if there is one, and that is on no node. */
export const cutFromApiServer = (node: string | undefined, context: Investigation): Finding | undefined =>
  cutBetween(node, balancedServers(context).length > 0 ? OUTSIDE : apiServerNode(context), context);

/** A cut that names this node. One that isolates another node is that node's problem. */
export function ownCut(node: string | undefined, { cuts }: Investigation): Finding | undefined {
  const cut = cuts.find(({ nodes, from = [] }) => [...nodes, ...from].includes(node ?? ''));
  return cut && findingOf(cut);
}

function findingOf(cut: NetworkCut): Finding {
  return { summary: `The network is cut: ${describeCut(cut)}.`, commands: ['lab network'] };
}
