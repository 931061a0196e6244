import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { ObjectIndex } from '../../objects/object-index.ts';
import { refOf, type ObjectSource } from '../../objects/object-source.ts';
import { formatSelector, selectorOf } from '../../objects/selectors.ts';
import { noMatchingPods, selectedPods, withVerb, type Link } from './link.ts';

export function serviceLinks(service: Stored<Service>, source: ObjectSource): Link[] {
  const selector = selectorOf(service);
  if (!selector || service.spec?.type === 'ExternalName' || !source.knows('Pod')) return [];
  const pods = selectedPods(service, selector, source);
  if (pods.length === 0) return withVerb('selects', [noMatchingPods(service, 'routes', formatSelector(selector))]);

  const serving = readyEndpoints(service, source);
  return pods.map((pod): Link => ({
    relation: 'routes',
    verb: 'selects',
    target: refOf(pod),
    isInactive: source.knows('EndpointSlice') && !serving.has(pod.metadata.name),
  }));
}

/** The Pod names, or addresses, that the Service's EndpointSlices list as ready. */
function readyEndpoints(service: Stored<Service>, source: ObjectSource): Set<string> {
  const endpoints = new ObjectIndex(source)
    .slices(service)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  return new Set(endpoints.map(({ targetRef, addresses }) => targetRef?.name ?? addresses.join()));
}
