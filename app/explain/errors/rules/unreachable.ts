// A call between machines failed. The message says which one, and Why knows the reason.
import type { Node, Stored } from '../../../contracts/k8s/index.ts';
import { OUTSIDE } from '../../../shared/network-cuts.ts';
import { apiDown, certificateExpired, outOfService } from '../../why/causes/api-servers.ts';
import { serverDown } from '../../why/causes/components.ts';
import { etcdFull, quorumLost } from '../../why/causes/etcd.ts';
import { apiServerNode, balancedServers, cutBetween, poweredOff } from '../../why/causes/machines.ts';
import { firstFinding } from '../../why/finding.ts';
import type { Investigation } from '../../why/investigation.ts';
import type { Command } from '../command/command.ts';
import { bothEnds } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** The control plane's machine is off or cut off, or etcd has lost its majority. */
export function controlPlaneLost({ around }: Command): Advice {
  const context = around.investigate();
  if (!context) return undefined;
  if (balancedServers(context).length > 0) return behindLoadBalancer(around.node, context);
  const node = apiServerNode(context);
  const off = poweredOff(node, context);
  if (off) return { explanation: `The API server does not answer. ${off.summary}`, fix: `lab node start ${node}` };
  const cut = cutBetween(around.node ?? OUTSIDE, node, context);
  if (cut) return { explanation: `Your request does not reach the API server. ${cut.summary}`, fix: 'lab network' };
  const quorum = quorumLost(context);
  return quorum && { explanation: quorum.summary, fix: quorum.commands?.at(-1) };
}

function behindLoadBalancer(from: string | undefined, context: Investigation): Advice {
  const cut = cutBetween(from, OUTSIDE, context);
  if (cut)
    return {
      explanation: `Your request does not reach the API servers' load balancer. ${cut.summary}`,
      fix: 'lab network',
    };
  const fix = context.cuts.length > 0 ? 'lab network' : 'lab component list';
  const outage = bothEnds(apiDown(context));
  if (outage) return { explanation: outage, fix };
  const cause = bothEnds(firstFinding(balancedServers(context), (node) => outOfService(node, context)));
  // Nothing records which server took a request that got no answer.
  const explanation =
    'Not every API server works. The load balancer needs a few seconds to notice that, so your request may have gone to one that does not. Try again.';
  return cause && { explanation, cause };
}

/** The command went past the load balancer, to the API server of one node. */
export function chosenServerLost(command: Command): Advice {
  const { around, output } = command;
  const context = around.investigate();
  const host = /([\w.-]+):6443/.exec(command.flag('server')?.value ?? output)?.[1];
  if (!context || !host) return undefined;
  const node = ['127.0.0.1', 'localhost'].includes(host) ? around.node : nodeAt(host, command)?.metadata.name;
  if (!node || !balancedServers(context).includes(node)) return undefined;
  return {
    explanation: `This request went to the API server on ${node} alone, and not through the load balancer. That server gave no answer.`,
    cause: bothEnds(cutBetween(around.node ?? OUTSIDE, node, context) ?? serverDown(node, context)),
  };
}

export const nodeAt = (address: string, { around }: Command): Stored<Node> | undefined =>
  around.objects.list<Node>('Node').find(({ status }) => status?.addresses?.some((one) => one.address === address));

function invalidCertificate({ around }: Command): Advice {
  const symptom = 'The server answers, but its certificate has expired or is not valid yet.';
  const context = around.investigate();
  const servers = context ? balancedServers(context) : [];
  if (!context || servers.length < 2)
    return `${symptom} Compare the dates in the message with the machines' clocks. Open lab shell control-plane, where kubeadm certs check-expiration lists the certificates.`;
  return {
    explanation: `${symptom} Each API server has its own, and the load balancer does not check them, so only some requests may fail. Open lab shell NODE for each control plane node, and run kubeadm certs check-expiration.`,
    cause: bothEnds(firstFinding(servers, (node) => certificateExpired(node, context))),
  };
}

function noSpace({ around }: Command): Advice {
  const context = around.investigate();
  const general =
    "etcd's database has run out of space, so it answers reads and refuses writes. That lasts until space is freed and its alarm is disarmed.";
  return (context && etcdFull(context)?.summary) ?? general;
}

/** Before the rules about the API server's own refusals, whose words these messages repeat. */
export const UNREACHABLE: Rules = group(
  { program: 'tool', mayBeIntended: true },
  {
    'etcd-full': { when: /database space exceeded/, say: noSpace },
    'certificate-expired': {
      when: /x509: certificate has expired or is not yet valid/,
      say: invalidCertificate,
    },
  },
);
