import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, Service, Stored } from '../../../contracts/k8s/index.ts';
import { podTemplateOf } from '../../objects/pods.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { backendProblem } from './backends.ts';
import { policyBlocksEveryone, policyBlocksService } from './network-policies.ts';

/** What keeps an Ingress or Gateway controller from reaching a backend. */
export function routeBackendProblem(
  ref: ObjectRef,
  port: number | string | undefined,
  proxies: readonly Stored<KubeObject>[],
  context: Investigation,
): Finding | undefined {
  const problem = backendProblem(ref.namespace, ref.name, port, context);
  const service = context.objects.get<Service>(ref);
  if (problem || !service) return problem;
  // On other clusters, the controller's Pods need not be the ones that carry the traffic.
  if (context.cluster.provider !== 'sim') return context.noteOnContext(policyBlocksEveryone(service, context));
  const pods = proxies.flatMap((proxy) =>
    context.activePods(proxy.metadata.namespace, { matchLabels: podTemplateOf(proxy)?.metadata?.labels }),
  );
  const denials = pods.map((pod) => policyBlocksService(pod, service, context));
  return denials.every(Boolean) ? denials[0] : undefined;
}
