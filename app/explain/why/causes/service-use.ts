// Who needs a Service, and who has asked for it. Each index is built once, however many Services are examined.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type * as k8s from '../../../contracts/k8s/index.ts';
import { ingressBackends, routeBackends, serviceRefOf } from '../../objects/routes.ts';
import type { Investigation } from '../investigation.ts';
import { failedCallsOf } from './activity-of.ts';
import { WEBHOOK_KINDS } from './admission.ts';
import { DNS_SERVICE } from './dns.ts';
import { ROUTE_KINDS } from './route-kinds.ts';

type Service = k8s.Stored<k8s.Service>;

const keyOf = ({ namespace, name }: Partial<Pick<ObjectRef, 'namespace' | 'name'>>): string => `${namespace}/${name}`;

export const hasDependant = ({ metadata }: Service, context: Investigation): boolean =>
  context.index(neededServices).has(keyOf(metadata));

function neededServices({ objects }: Investigation): Set<string> {
  const configurations = WEBHOOK_KINDS.flatMap((kind) => objects.list<k8s.ValidatingWebhookConfiguration>(kind));
  const routes = ROUTE_KINDS.flatMap((kind) => objects.list(kind));
  const routed = [...objects.list('Ingress').flatMap(ingressBackends), ...routes.flatMap(routeBackends)];
  const refs = [
    DNS_SERVICE,
    ...routed.map(({ service }) => service),
    ...objects.list<k8s.APIService>('APIService').map(({ spec }) => spec?.service),
    ...configurations.flatMap(({ webhooks = [] }) => webhooks.map(({ clientConfig }) => clientConfig.service)),
  ];
  return new Set(refs.filter((ref) => ref !== undefined).map(keyOf));
}

/** By the learner, the visitors or a program. Ask this only of a Service that could not have answered since then. */
export function wasRequested(service: Service, since: number, context: Investigation): boolean {
  const calls = context.index(latestFailedCalls);
  const times = [
    context.requestedAt?.(service),
    calls.get(keyOf(service.metadata)),
    calls.get(service.spec?.clusterIP ?? ''),
  ];
  return times.some((at) => at !== undefined && at >= since);
}

/** Each call is kept under its host, which may be a cluster IP, and under the Service that the host would name. */
function latestFailedCalls(context: Investigation): Map<string, number> {
  const latest = new Map<string, number>();
  for (const pod of context.objects.list<k8s.Pod>('Pod'))
    for (const { host, at } of failedCallsOf(pod, context))
      for (const key of [host, keyOf(serviceRefOf(host, pod.metadata.namespace))])
        latest.set(key, Math.max(at, latest.get(key) ?? at));
  return latest;
}
