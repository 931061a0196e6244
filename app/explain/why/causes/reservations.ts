import type { Container, Ingress, KubeObject, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { podsOf } from './simulator-limits.ts';

/** The ConfigMaps and Secrets that a container reads once, at its start. */
export function readAtStart(
  { spec }: Stored<Pod>,
  { env = [], envFrom = [], volumeMounts = [] }: Container,
): { kind: string; name: string }[] {
  const volumes =
    spec?.volumes?.filter(({ name }) => volumeMounts.some((mount) => mount.name === name && mount.subPath)) ?? [];
  const pairs = [
    ...env.map(({ valueFrom }) => [valueFrom?.configMapKeyRef?.name, valueFrom?.secretKeyRef?.name]),
    ...envFrom.map(({ configMapRef, secretRef }) => [configMapRef?.name, secretRef?.name]),
    ...volumes.map(({ configMap, secret }) => [configMap?.name, secret?.secretName]),
  ];
  return pairs.map(([configMap, secret = '']) => ({
    kind: configMap ? 'ConfigMap' : 'Secret',
    name: configMap ?? secret,
  }));
}

/** A ConfigMap or Secret that changed while a container that does not see changes was running. */
export function staleConfiguration(object: Stored<KubeObject>, context: Investigation): string | undefined {
  for (const pod of podsOf(object, context))
    for (const container of pod.spec?.containers ?? []) {
      const startedAt = pod.status?.containerStatuses?.find(({ name }) => name === container.name)?.state?.running
        ?.startedAt;
      const changed = readAtStart(pod, container)
        .map((ref) => context.objects.get({ ...ref, namespace: pod.metadata.namespace }))
        .find((source) => source?.metadata.managedFields?.some(({ time }) => startedAt && time && time > startedAt));
      if (changed)
        return `But ${named(changed)} changed after container ${container.name} started. Variables and subPath mounts keep the old values until it restarts.`;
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
      return `But the Pods of ${named(service)} answer ${path} with 404. An Ingress passes the path on unchanged, so the application must serve it.`;
  }
  return undefined;
}
