// The API server took the request, and its own call to a kubelet or a webhook failed.
import type { ValidatingWebhookConfiguration } from '../../../contracts/k8s/index.ts';
import type { CallOutcome } from '../../../contracts/trace/calls.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import { webhookProblem } from '../../why/analyzers/webhook.ts';
import { WEBHOOK_KINDS } from '../../why/causes/admission.ts';
import { kubeletUnreachable } from '../../why/causes/node-down.ts';
import type { Command } from '../command/command.ts';
import { askWhy, podsOf, targetObject } from '../command/targets.ts';
import { bothEnds } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';
import { nodeAt } from './unreachable.ts';

/** How the API server passes a kubelet's 401 or 403 on. */
export const KUBELET_REFUSAL =
  /provide credentials \( pods\/log |unable to upgrade connection: Unauthorized|Forbidden \(user=\S+, verb=\w+, resource=nodes/;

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

/** @param outcome undefined while the API server still waits */
export async function kubeletFailed(
  command: Command,
  node: string | undefined,
  outcome: CallOutcome | undefined,
): Promise<Advice> {
  const said = `The API server passes this request on to the kubelet on ${node ?? "the Pod's node"}`;
  const isDenied = outcome === 'denied';
  const ref = node ? { kind: 'Node', name: node } : undefined;
  const finding =
    ref &&
    (await command.around.examine((context) =>
      isDenied ? context.follow(ref) : kubeletUnreachable(ref.name, context),
    ));
  const fix = finding && askWhy(command, ref);
  const cause = bothEnds(finding);
  if (!isDenied)
    return {
      explanation: `${said}, and ${outcome ? 'cannot connect to it' : 'has had no answer'}.`,
      cause,
      fix: fix ?? 'kubectl get nodes',
    };
  const next = cause ? '' : " Check the authentication and authorization in that kubelet's configuration.";
  return { explanation: `Your own login works. ${said}, which refuses the API server.${next}`, cause, fix };
}

/** Before the rules about the API server's own refusals, whose words these messages repeat. */
export const CALLS: Rules = group(
  { program: 'tool', mayBeIntended: true },
  {
    'webhook-failed': { when: /failed calling webhook "(.+?)"/, say: webhookFailed },
    'webhook-denied': {
      when: /admission webhook "(.+?)" denied the request/,
      say: 'The API server asked the admission webhook $1, which denied this request. The end of the message is its reason.',
    },
    'kubelet-unreachable': {
      when: /dial tcp ([\d.]+):10250: /,
      say: (command, address) => kubeletFailed(command, nodeAt(address, command)?.metadata.name ?? address, 'failed'),
    },
    'kubelet-lacks-pod': {
      when: /requested resource \( pods\/log |upgrade connection: pod does not exist/,
      say: "The API server passed this request on to a kubelet, which does not have the Pod. Check that the Pod has started, and that its Node has its own machine's address.",
      fix: 'kubectl get nodes -o wide',
    },
    'kubelet-refused': {
      when: KUBELET_REFUSAL,
      // A Pod's own request to a kubelet is refused in the same words.
      say: (command) =>
        !command.output.includes('command terminated with') &&
        kubeletFailed(command, podsOf(command, targetObject(command))[0]?.spec?.nodeName, 'denied'),
    },
  },
);
