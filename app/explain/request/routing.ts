import { BALANCER_STATION } from '../../contracts/explain/traffic.ts';
import { rulesStation } from '../traffic/station-ids.ts';
import type { Node, Service, ServicePort, Stored } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import { endpointsProblem, missingServicePort } from '../why/causes/backends.ts';
import { cloudAccount, componentDown } from '../why/causes/components.ts';
import type { Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { counted, named } from '../why/words.ts';
import { deliveryHops } from './delivery.ts';
import { destinationOf, nodeAddress, nodeAt, podAt, type Destination, type Hop } from './hops.ts';
import { areRulesUnknown } from './unknown-rules.ts';
import { INTERNET, sourceNodes, type RequestSource } from './source.ts';

/** Picks, of the paths through a Service's endpoints, the one to show. */
export type ChoosePath = (endpoints: readonly string[], pathTo: (endpoint: string) => Hop[]) => Hop[];

/** The hops from a client to an address, which may be a Service's cluster IP, node port or load balancer. */
export function routingHops(source: RequestSource, to: Destination, choose: ChoosePath, context: Investigation): Hop[] {
  const services = context.objects.list<Service>('Service');
  const node = nodeAt(to.address, context);
  const balanced = services.find(({ status }) =>
    status?.loadBalancer?.ingress?.some(({ ip, hostname }) => (ip ?? hostname) === to.address),
  );
  if (!source.node && !node && !balanced)
    return [
      {
        stage: 'Network',
        summary: `${to.address} is not reachable from outside. Only load balancers and node ports are.`,
        isDropped: true,
      },
    ];
  const hasPort = (port: ServicePort): boolean =>
    (node ? port.nodePort : port.port) === to.port && port.protocol === 'TCP';
  const service =
    balanced ?? services.find(({ spec }) => (node ? spec?.ports?.some(hasPort) : spec?.clusterIP === to.address));
  if (!service) return deliveryHops(source, to, context);
  const object = refOf(service);
  const port = service.spec?.ports?.find(hasPort);
  if (!port) {
    const summary =
      missingServicePort(service, to.port)?.summary ?? `Port ${to.port} of ${named(service)} is not a TCP port.`;
    return [{ stage: 'Service', summary, object, isDropped: true }];
  }
  // Without a rule for the load balancer's address, the packet leaves the node and reaches the load balancer itself.
  const steps = balanced && source.node ? context.cluster.capability('network')?.explain(source.name, to) : undefined;
  const leavesNode = steps?.every(({ kind }) => kind !== 'rule');
  if (balanced && (!source.node || leavesNode)) return loadBalancerHops(service, port, choose, context);
  const endpoints = context.endpoints(service, port.name);
  const mapping = `${node ? 'node port' : 'port'} ${to.port} to targetPort ${port.targetPort}`;
  const serviceHop: Hop = {
    stage: 'Service',
    object,
    summary: `${named(service)} maps ${mapping} and has ${counted(endpoints.length, 'ready endpoint')}.`,
  };
  return [
    serviceHop,
    ...proxyHops({ source, to, service, endpoints, node: node ?? source.node ?? '' }, choose, context),
  ];
}

function loadBalancerHops(
  service: Stored<Service>,
  { nodePort = 0 }: ServicePort,
  choose: ChoosePath,
  context: Investigation,
): Hop[] {
  const { namespace, name } = service.metadata;
  const balancer = cloudAccount(context)?.loadBalancers.find((one) => one.service === `${namespace}/${name}`);
  const target = balancer ? balancer.targets.find(({ trouble }) => !trouble)?.instance : sourceNodes(context)[0];
  const node = context.objects.get<Node>({ kind: 'Node', name: target ?? '' });
  const address = node && nodeAddress(node);
  if (!address)
    return [
      {
        stage: 'Load balancer',
        station: BALANCER_STATION,
        summary: 'No node passes its health check.',
        isDropped: true,
        explain: (fresh) => fresh.suspect(service),
      },
    ];
  return [
    {
      stage: 'Load balancer',
      station: BALANCER_STATION,
      summary: `It forwards to port ${nodePort} of a healthy node, such as ${target}.`,
      place: `node/${target}`,
    },
    ...routingHops({ name: INTERNET }, { address, port: nodePort }, choose, context),
  ];
}

interface ServiceRequest {
  readonly source: RequestSource;
  readonly to: Destination;
  readonly service: Stored<Service>;
  /** As the API lists them. The node's rule may differ. */
  readonly endpoints: readonly string[];
  /** Whose rules translate the address. */
  readonly node: string;
}

function proxyHops(
  { source, to, service, endpoints, node }: ServiceRequest,
  choose: ChoosePath,
  context: Investigation,
): Hop[] {
  const place = `kube-proxy/${node}`;
  const station = rulesStation(node);
  const explain = (fresh: Investigation): Finding | undefined =>
    endpointsProblem(service, fresh) ?? componentDown(place, fresh);
  const dropped = (summary: string): Hop[] => [
    { stage: 'kube-proxy', place, station, summary, isDropped: true, explain },
  ];
  if (areRulesUnknown(node, context)) {
    const summary = `kube-proxy on ${node} no longer updates its rules, so where they lead is not known.`;
    return [{ stage: 'kube-proxy', place, station, summary }];
  }
  const steps = context.cluster.capability('network')?.explain(source.node ? source.name : node, to);
  const rule = steps?.find((step) => step.kind === 'rule');
  if (steps && !rule) return dropped(`Node ${node} has no rule for ${to.address}:${to.port}.`);
  if (rule?.drop) return dropped(`The traffic policy is Local, and node ${node} has no endpoint.`);
  const targets = rule?.endpoints ?? endpoints;
  if (targets.length === 0) return dropped(`The rule on ${node} has no endpoints and rejects the connection.`);
  // A node port hides the client only from the policies on other nodes.
  const isElsewhere = (endpoint: string): boolean =>
    podAt(destinationOf(endpoint).address, context)?.spec?.nodeName !== node;
  const client = (endpoint: string): RequestSource =>
    rule?.masquerade && nodeAt(to.address, context) && isElsewhere(endpoint) ? { name: node, node } : source;
  const choice = targets.length > 1 ? `, one of ${targets.length} endpoints` : '';
  return choose(targets, (endpoint) => [
    {
      stage: 'kube-proxy',
      place,
      station,
      summary: `The rule on ${node} rewrites ${to.address}:${to.port} to ${endpoint}${choice}.`,
    },
    ...deliveryHops(client(endpoint), destinationOf(endpoint), context).map((hop) =>
      hop.stage === 'NetworkPolicy'
        ? hop
        : { ...hop, explain: (fresh: Investigation) => explain(fresh) ?? hop.explain?.(fresh) },
    ),
  ]);
}
