import type { EndpointSlice, Pod, Service, ServicePort, Stored } from '../../../contracts/k8s/index.ts';
import { refOf, type ObjectSource } from '../../objects/object-source.ts';
import { formatSelector } from '../../objects/selectors.ts';
import { noMatchingPods, selectedPods, withVerb, type Link } from './link.ts';

export function serviceLinks(service: Stored<Service>, source: ObjectSource): Link[] {
  if (!hasSelector(service) || !source.knows('Pod')) return [];
  const pods = servicePods(service, source);
  if (pods.length === 0)
    return withVerb('selects', [
      noMatchingPods(service, 'routes', formatSelector({ matchLabels: service.spec?.selector })),
    ]);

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

function hasSelector({ spec }: Stored<Service>): boolean {
  return spec?.type !== 'ExternalName' && Object.keys(spec?.selector ?? {}).length > 0;
}

function servicePods(service: Stored<Service>, source: ObjectSource): Stored<Pod>[] {
  return hasSelector(service) ? selectedPods(service, { matchLabels: service.spec?.selector }, source) : [];
}

/** The Pod names, or addresses, that the Service's EndpointSlices list as ready. */
function readyEndpoints({ metadata }: Stored<Service>, source: ObjectSource): Set<string> {
  const endpoints = source
    .list<EndpointSlice>('EndpointSlice', metadata.namespace)
    .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  return new Set(endpoints.map(({ targetRef, addresses }) => targetRef?.name ?? addresses.join()));
}

/** The Service's ports that name a target which no Pod declares. A number works without being declared. */
function undeclaredPorts(service: Stored<Service>, pods: readonly Stored<Pod>[]): ServicePort[] {
  const containers = pods.flatMap(({ spec }) => [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]);
  const declared = containers.flatMap(({ ports }) => ports ?? []);
  return (service.spec?.ports ?? []).filter(
    ({ targetPort }) =>
      typeof targetPort === 'string' && pods.length > 0 && !declared.some(({ name }) => name === targetPort),
  );
}
