import { forwardedPath } from '../../base/k8s/route-table.ts';
import type { Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { backendProblem } from '../why/causes/backends.ts';
import type { Investigation } from '../why/investigation.ts';
import { named } from '../why/words.ts';
import { deliveryHops } from './delivery.ts';
import { destinationOf, type Hop } from './hops.ts';
import { httpRules, matchingRule, type WeightedBackend } from './http-rules.ts';
import type { ChoosePath } from './routing.ts';
import { podSource } from './source.ts';

/** The ready endpoints that a controller sends a backend's requests to, as `address:port`. */
export function backendEndpoints(backend: WeightedBackend, context: Investigation): string[] {
  const service = context.objects.get<Service>(backend.service);
  const port = service?.spec?.ports?.find((one) => one.port === backend.port || one.name === backend.port);
  return service && port && backend.weight > 0 ? context.endpoints(service, port.name) : [];
}

/** The hops behind an Ingress or Gateway controller, derived from the rules. None if no rule at this address matches. */
export function ingressHops(
  url: URL,
  address: string,
  proxy: Stored<Pod>,
  choose: ChoosePath,
  context: Investigation,
): Hop[] {
  const rule = matchingRule(url, address, httpRules(context.objects));
  const first = rule?.backends[0];
  if (!rule || !first) return [];
  const hop = { stage: rule.gateway ? 'Gateway' : 'Ingress', object: refOf(rule.owner) } as const;
  const routeTo = ({ service, port }: WeightedBackend): string =>
    `${named(rule.owner)} routes ${rule.host ?? ''}${rule.path ?? '/'} to port ${port} of Service ${service.name}`;
  const backends = new Map(
    rule.backends.flatMap((backend) => backendEndpoints(backend, context).map((endpoint) => [endpoint, backend])),
  );
  if (backends.size === 0)
    return [
      {
        ...hop,
        summary: `${routeTo(first)}, which has no endpoints.`,
        isDropped: true,
        explain: (fresh) => backendProblem(first.service.namespace, first.service.name, first.port, fresh),
      },
    ];
  const path = forwardedPath(rule, url.pathname);
  const rewrite = path === url.pathname ? '' : `, and rewrites the path to ${path}`;
  return choose([...backends.keys()], (endpoint) => [
    { ...hop, summary: `${routeTo(backends.get(endpoint)!)}${rewrite}.` },
    ...deliveryHops(podSource(proxy), destinationOf(endpoint), context),
  ]);
}
