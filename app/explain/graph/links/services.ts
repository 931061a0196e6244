import type { Pod, Service, ServicePort, Stored } from '../../../contracts/k8s/index.ts';
import { ObjectIndex } from '../../objects/object-index.ts';
import { refOf, type ObjectSource } from '../../objects/object-source.ts';
import { portNumber } from '../../objects/pods.ts';
import { formatSelector, selectorOf } from '../../objects/selectors.ts';
import { noMatchingPods, selectedPods, withVerb, type Link } from './link.ts';

export function serviceLinks(service: Stored<Service>, source: ObjectSource): Link[] {
  const selector = selectorOf(service);
  if (!selector || service.spec?.type === 'ExternalName' || !source.knows('Pod')) return [];
  const pods = selectedPods(service, selector, source);
  if (pods.length === 0) return withVerb('selects', [noMatchingPods(service, 'routes', formatSelector(selector))]);

  const serving = readyEndpoints(service, source);
  const podLinks = pods.map((pod): Link => ({
    relation: 'routes',
    verb: 'selects',
    target: refOf(pod),
    isInactive: source.knows('EndpointSlice') && !serving.has(pod.metadata.name),
  }));
  const portLinks = undeclaredPorts(service, pods).map(({ targetPort }): Link => ({
    relation: 'routes',
    target: { kind: 'Port', namespace: service.metadata.namespace, name: String(targetPort) },
    problem: `no selected Pod has a port named ${targetPort}`,
  }));
  return [...podLinks, ...portLinks];
}

/** The Pod names, or addresses, that the Service's EndpointSlices list as ready. */
function readyEndpoints(service: Stored<Service>, source: ObjectSource): Set<string> {
  const endpoints = new ObjectIndex(source)
    .slices(service)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  return new Set(endpoints.map(({ targetRef, addresses }) => targetRef?.name ?? addresses.join()));
}

/** The Service's ports that name a target which no Pod declares. A number works without being declared. */
function undeclaredPorts(service: Stored<Service>, pods: readonly Stored<Pod>[]): ServicePort[] {
  return (service.spec?.ports ?? []).filter(
    ({ targetPort }) =>
      typeof targetPort === 'string' && pods.every((pod) => portNumber(pod, targetPort) === undefined),
  );
}
