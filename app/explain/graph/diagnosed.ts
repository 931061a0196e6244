import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Ingress, Service } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { GATEWAY_GROUP, ingressBackends, routeBackends, type GatewayRoute } from '../objects/routes.ts';
import { policyBlocksEveryone } from '../why/causes/network-policies.ts';
import { operatorsOf } from '../why/causes/operators.ts';
import { routeBackendProblem } from '../why/causes/routes.ts';
import type { Investigation } from '../why/investigation.ts';

/** What Why knows and an object's own status does not say. */
export interface Diagnosed {
  readonly flags: readonly Flag[];
  /** Traffic that NetworkPolicies stop. Without `to`: to all of a Service's Pods. */
  readonly blocked: readonly { readonly from: ObjectRef; readonly to?: ObjectRef }[];
}

export function blockedTraffic(context: Investigation): Diagnosed['blocked'] {
  const { objects } = context;
  if (objects.list('NetworkPolicy').length === 0) return [];
  const routes = [
    ...objects.list<Ingress>('Ingress').map((owner) => ({
      owner,
      backends: ingressBackends(owner),
      proxies: operatorsOf('networking.k8s.io', 'ingresses/status', context),
    })),
    ...objects.list<GatewayRoute>('HTTPRoute').map((owner) => ({
      owner,
      backends: routeBackends(owner),
      proxies: operatorsOf(GATEWAY_GROUP, 'gateways/status', context),
    })),
  ];
  return [
    ...objects
      .list<Service>('Service')
      .filter((service) => context.diagnose(service) && policyBlocksEveryone(service, context))
      .map((service) => ({ from: refOf(service) })),
    ...routes.flatMap(({ owner, backends, proxies }) =>
      (context.diagnose(owner) ? backends : [])
        .filter(
          ({ service, port }) => routeBackendProblem(service, port, proxies, context)?.object?.kind === 'NetworkPolicy',
        )
        .map(({ service }) => ({ from: refOf(owner), to: service })),
    ),
  ];
}
