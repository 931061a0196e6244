import type { Pod, Stored, ValidatingWebhookConfiguration } from '../../../contracts/k8s/index.ts';
import { WEBHOOK_KINDS } from '../causes/admission.ts';
import { callFails, readyPodsBehind } from '../causes/api-server-calls.ts';
import { instanceDown } from '../causes/components.ts';
import { apiServerNode, cutBetween } from '../causes/machines.ts';
import { runsStandIn } from '../causes/simulator-limits.ts';
import { about, chainOf, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';

export const webhookAnalyzer: Analyzer<ValidatingWebhookConfiguration> = {
  kinds: WEBHOOK_KINDS,
  analyze: (configuration, context) =>
    firstFinding(configuration.webhooks, (webhook) => webhookProblem(configuration, webhook, context)),
};

type Webhook = NonNullable<ValidatingWebhookConfiguration['webhooks']>[number];

export function webhookProblem(
  configuration: Stored<ValidatingWebhookConfiguration>,
  { name, failurePolicy, clientConfig: { service } }: Webhook,
  context: Investigation,
): Finding | undefined {
  if (!service) return undefined;
  const pods = readyPodsBehind(service, context);
  const cause = callFails(service, context) ?? noWebhookServer(pods, context);
  const isReachable = ({ spec }: Stored<Pod>): boolean =>
    !(instanceDown(spec?.nodeName, context) ?? cutBetween(spec?.nodeName, apiServerNode(context), context));
  const isPartial = chainOf(cause).some(({ object }) => object?.kind === 'Node') && pods.some(isReachable);
  const refusal = isPartial ? 'such a request is refused' : 'every matching request is refused';
  const effect = failurePolicy === 'Ignore' ? 'it is skipped' : refusal;
  const symptom = isPartial
    ? `Calls to admission webhook ${name} may fail`
    : `Admission webhook ${name} cannot be called`;
  return resultOf(cause, configuration, `${symptom}. With failurePolicy: ${failurePolicy}, ${effect}.`);
}

/** In the simulator, only a stand-in passes for a webhook's server. */
function noWebhookServer(pods: readonly Stored<Pod>[], context: Investigation): Finding | undefined {
  const [pod] = pods;
  if (!pod || !context.cluster.capability('standIns') || pods.some((one) => runsStandIn(one, context)))
    return undefined;
  const images = listed(pod.spec?.containers.flatMap(({ image }) => image ?? []) ?? []);
  return about(
    pod,
    `The API server reaches ${named(pod)}, but the simulated ${images} answers no AdmissionReview over HTTPS. Use a stand-in image, or your own server with lab run.`,
    { isLimit: true },
  );
}
