import type * as k8s from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { ingressBackends, routeBackends, serviceRefOf } from '../../objects/routes.ts';
import { asNote, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { failedCallsOf } from './activity-of.ts';
import { WEBHOOK_KINDS } from './admission.ts';
import { DNS_SERVICE } from './dns.ts';

type Service = k8s.Stored<k8s.Service>;

/** Zero replicas are a choice, until something asks for their Service. */
export function unlessIdle(fault: Finding | undefined, service: Service, context: Investigation): Finding | undefined {
  const workload = fault?.because?.object;
  if (!workload || context.objects.get<k8s.Deployment>(workload)?.spec?.replicas !== 0) return fault;
  return asNote(fault, hasDependant(service, context) || wasRequested(service, context));
}

function hasDependant({ metadata }: Service, { objects }: Investigation): boolean {
  const configurations = WEBHOOK_KINDS.flatMap((kind) => objects.list<k8s.ValidatingWebhookConfiguration>(kind));
  const routed = [...objects.list('Ingress').map(ingressBackends), ...objects.list('HTTPRoute').map(routeBackends)];
  return [
    DNS_SERVICE,
    ...routed.flat().map(({ service }) => service),
    ...objects.list<k8s.APIService>('APIService').map(({ spec }) => spec?.service),
    ...configurations.flatMap(({ webhooks = [] }) => webhooks.map(({ clientConfig }) => clientConfig.service)),
  ].some((ref) => ref?.name === metadata.name && ref.namespace === metadata.namespace);
}

/** By the learner, the visitors or a program, since it lost its endpoints. */
function wasRequested(service: Service, context: Investigation): boolean {
  const calls = context.objects.list<k8s.Pod>('Pod').flatMap((pod) => {
    const isMeant = (host: string): boolean =>
      context.objects.get(serviceRefOf(host, pod.metadata.namespace)) === service;
    return failedCallsOf(pod, context).filter(({ host }) => host === service.spec?.clusterIP || isMeant(host));
  });
  const since = Math.max(0, ...context.slices(service).map((slice) => lastWriteOf(slice)));
  return [context.requestedAt?.(service) ?? -1, ...calls.map(({ at }) => at)].some((at) => at >= since);
}
