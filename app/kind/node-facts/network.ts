import { rulesIn } from '../../cluster/node-facts/iptables.ts';
import type { NodeNetwork, NodeRoute } from '../../contracts/inspection/node-facts.ts';
import type { Sections } from './sections.ts';

const NO_IPTABLES = {
  unreadable: "This node has no Service rules in iptables, and kube-proxy's other modes are not read.",
};
const NO_REQUEST = { unreadable: "On kind, a request's path cannot be read." };
/** The states of a process that is neither stopped by a signal nor dead. */
const ALIVE = /[RSD]/;

export function readNetwork(sections: Sections): NodeNetwork {
  // In iptables mode, there is always a rule for the Service `kubernetes`.
  const rules = rulesIn(sections.text('iptables'));
  return {
    isProxyRunning: ALIVE.test(sections.text('proxy')),
    rules: rules.length > 0 ? rules : NO_IPTABLES,
    routes: sections.lines('routes').flatMap(podRoute),
    latestRequest: NO_REQUEST,
  };
}

function podRoute(line: string): NodeRoute[] {
  const [to = '', how, next] = line.split(' ');
  if (to === 'default' || line.includes('proto kernel')) return [];
  if (how === 'via') return [{ to, via: next }];
  return how === 'dev' ? [{ to, device: next }] : [];
}
