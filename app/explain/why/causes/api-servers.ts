// Why clients get no answer from the API server, or from one of several.
import { certificateDifference } from '../../../shared/inside-node/compare/certificate.ts';
import { OUTSIDE } from '../../../shared/network-cuts.ts';
import { firstFinding, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { componentDown, instanceDown, serverDown } from './components.ts';
import { quorumLost } from './etcd.ts';
import { apiServerNode, balancedServers, cutBetween } from './machines.ts';

export function apiDown(context: Investigation): Finding | undefined {
  return context.once('api down', () => {
    if (balancedServers(context).length > 0)
      return balancerDown(context) ?? quorumLost(context) ?? noServerLeft(context);
    const because = instanceDown(apiServerNode(context), context);
    if (because) return { summary: 'kube-apiserver is down with its machine.', component: 'kube-apiserver', because };
    return quorumLost(context) ?? componentDown('etcd', context) ?? componentDown('kube-apiserver', context);
  });
}

function balancerDown({ stoppedComponents }: Investigation): Finding | undefined {
  const component = 'api-load-balancer';
  if (!stoppedComponents.has(component)) return undefined;
  return {
    summary: 'The load balancer in front of the API servers is stopped, so neither kubectl nor the workers reach them.',
    component,
    commands: ['lab component list'],
  };
}

function noServerLeft(context: Investigation): Finding | undefined {
  const reasons = balancedServers(context).map((node) => outOfService(node, context));
  if (reasons.includes(undefined)) return undefined;
  return {
    summary: 'The load balancer has no working API server left.',
    component: 'kube-apiserver',
    evidence: reasons.map((reason) => reason && rootOf(reason).summary),
    because: firstFinding(reasons, (reason) => reason),
  };
}

/** Why the load balancer cannot use this node's API server. */
export const outOfService = (node: string, context: Investigation): Finding | undefined =>
  serverDown(node, context) ?? cutBetween(node, OUTSIDE, context);

export function certificateExpired(node: string, context: Investigation): Finding | undefined {
  const certificate = context.onNode('setup', node)?.certificates.find(({ servedNotAfter }) => servedNotAfter);
  const difference = certificate && certificateDifference(certificate, context.now);
  if (!difference || difference === 'renewed') return undefined;
  const cure =
    difference === 'expired-but-renewed'
      ? 'Its file has been renewed, but the server has not been restarted since.'
      : 'Renew it on that node, and restart the server.';
  return {
    summary: `The API server on ${node} presents an expired certificate, so kubectl refuses it. ${cure}`,
    component: `kube-apiserver/${node}`,
    commands: [`lab shell ${node}`, 'kubeadm certs check-expiration'],
  };
}
