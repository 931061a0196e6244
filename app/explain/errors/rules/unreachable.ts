// A call between machines failed. The message says which one, and Why knows the reason.
import type { Node, ValidatingWebhookConfiguration } from '../../../contracts/k8s/index.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import { OUTSIDE } from '../../../shared/network-cuts.ts';
import { webhookProblem } from '../../why/analyzers/webhook.ts';
import { WEBHOOK_KINDS } from '../../why/causes/admission.ts';
import { etcdFull, quorumLost } from '../../why/causes/etcd.ts';
import { apiServerNode, cutBetween, poweredOff } from '../../why/causes/machines.ts';
import { kubeletUnreachable } from '../../why/causes/node-down.ts';
import { rootOf, type Finding } from '../../why/finding.ts';
import type { Command } from '../command/command.ts';
import { group, type Advice, type Rules } from './rule.ts';

const bothEnds = (finding: Finding | undefined): string | undefined =>
  finding && [...new Set([finding.summary, rootOf(finding).summary])].join(' ');

/** The control plane's machine is off or cut off, or etcd has lost its majority. */
export function controlPlaneLost({ around }: Command): Advice {
  const context = around.investigate();
  if (!context) return undefined;
  const node = apiServerNode(context);
  const off = poweredOff(node, context);
  if (off) return { explanation: `The API server does not answer. ${off.summary}`, fix: `lab node start ${node}` };
  const cut = cutBetween(around.node ?? OUTSIDE, node, context);
  if (cut) return { explanation: `Your request does not reach the API server. ${cut.summary}`, fix: 'lab network' };
  const quorum = quorumLost(context);
  return quorum && { explanation: quorum.summary, fix: quorum.commands?.at(-1) };
}

function webhookFailed({ around }: Command, name: string): Advice {
  const explanation = `The API server must ask the admission webhook ${name} about this request, and the call failed. With failurePolicy: Fail, it then refuses the request. Check the webhook's Service and Pods.`;
  const context = around.investigate();
  for (const kind of WEBHOOK_KINDS) {
    for (const configuration of around.objects.list<ValidatingWebhookConfiguration>(kind)) {
      const webhook = configuration.webhooks?.find((one) => one.name === name);
      if (!webhook) continue;
      const cause = bothEnds(context && webhookProblem(configuration, webhook, context)?.because);
      return { explanation, cause, fix: `kubectl describe ${kindWord(kind)} ${configuration.metadata.name}` };
    }
  }
  return { explanation, fix: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations' };
}

function kubeletFailed({ around }: Command, address: string): Advice {
  const context = around.investigate();
  const node = around.objects
    .list<Node>('Node')
    .find(({ status }) => status?.addresses?.some((one) => one.address === address));
  return {
    explanation: `The API server passes this request on to the kubelet on ${node?.metadata.name ?? address}, and cannot connect to it.`,
    cause: bothEnds(node && context && kubeletUnreachable(node.metadata.name, context)),
    fix: 'kubectl get nodes',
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
    'webhook-failed': { when: /failed calling webhook "(.+?)"/, say: webhookFailed },
    'kubelet-unreachable': { when: /dial tcp ([\d.]+):10250: /, say: kubeletFailed },
    'etcd-full': { when: /database space exceeded/, say: noSpace },
    'certificate-expired': {
      when: /x509: certificate has expired or is not yet valid/,
      say: "The server answers, but its certificate has expired or is not valid yet. Compare the dates in the message with the machines' clocks. On the control plane node, kubeadm certs check-expiration lists the certificates.",
    },
  },
);
