import { formatCondition } from '../../objects/conditions.ts';
import { GATEWAY_GROUP, routeBackends, routeParents, type GatewayRoute } from '../../objects/routes.ts';
import { operatorsOf } from '../causes/operators.ts';
import { ROUTE_KINDS } from '../causes/route-kinds.ts';
import { routeBackendProblem } from '../causes/routes.ts';
import { about, failureFirst, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const gatewayRouteAnalyzer: Analyzer<GatewayRoute> = {
  kinds: ROUTE_KINDS,
  analyze(route, context) {
    // Service meshes have other kinds with these names.
    if (!route.apiVersion.startsWith(`${GATEWAY_GROUP}/`)) return undefined;
    const parents = routeParents(route);
    const proxies = operatorsOf(GATEWAY_GROUP, 'gateways/status', context);
    const refusal = route.status?.parents
      ?.flatMap(({ conditions }) => conditions ?? [])
      .find(({ status }) => status === 'False');
    if (parents.length === 0)
      return about(route, `${named(route)} has no parentRefs, so it is attached to no Gateway.`, {
        caption: 'has no Gateway',
        isNote: true,
      });
    const cause = failureFirst(
      firstFinding(parents, context.follow),
      firstFinding(routeBackends(route), ({ service, port }) => routeBackendProblem(service, port, proxies, context)),
      refusal && about(route, `The Gateway controller reports ${formatCondition(refusal)}`),
    );
    return resultOf(cause, route, `${named(route)} cannot deliver requests.`);
  },
};
