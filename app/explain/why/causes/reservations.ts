import type { Ingress, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { configReadBy, dataChangedAt } from './config-changes.ts';

/** A ConfigMap or Secret that changed while a container that does not see changes was running. */
export function staleConfiguration(pod: Stored<Pod>, context: Investigation): string | undefined {
  for (const container of pod.spec?.containers ?? []) {
    const startedAt = pod.status?.containerStatuses?.find(({ name }) => name === container.name)?.state?.running
      ?.startedAt;
    const changed = configReadBy(pod, container, true).find(
      (read) => startedAt && dataChangedAt(read, Date.parse(startedAt), context),
    )?.ref;
    if (changed)
      return `${changed.kind} ${changed.name} changed after container ${container.name} started. Variables and subPath mounts keep the old values until it restarts.`;
  }
  return undefined;
}

/** A backend whose last answer for the very path of a rule was 404. */
export function pathNotServed({ metadata, spec }: Stored<Ingress>, context: Investigation): string | undefined {
  if (Object.keys(metadata.annotations ?? {}).some((key) => key.includes('rewrite'))) return undefined;
  for (const { path = '/', backend } of spec?.rules?.flatMap(({ http }) => http?.paths ?? []) ?? []) {
    const service = context.objects.get<Service>({
      kind: 'Service',
      namespace: metadata.namespace,
      name: backend.service?.name ?? '',
    });
    if (!service || path === '/') continue;
    const lastAnswer = (pod: Stored<Pod>): string | undefined =>
      context
        .log({ pod: refOf(pod), container: pod.spec?.containers[0]?.name ?? '', previous: false })
        .findLast((line) => line.includes(`"GET ${path} HTTP`) || line.includes(`"GET ${path}/ HTTP`));
    if (context.podsBehind(service).some((pod) => lastAnswer(pod)?.includes('" 404 ')))
      return `The Pods of ${named(service)} answer ${path} with 404. An Ingress passes the path on unchanged, so the application must serve it.`;
  }
  return undefined;
}
