import type { CronJob, Deployment, Ingress, Pod, Service } from '../../contracts/k8s/index.ts';
import type { Fields } from './decided-fields.ts';

type PodSpec = NonNullable<Pod['spec']>;
type Probe = PodSpec['containers'][number]['livenessProbe'];

const SLOW_PROBE_SECONDS = 600;

function podSpecOf(fields: Fields): PodSpec | undefined {
  const { spec } =
    (fields as Partial<CronJob>).spec?.jobTemplate?.spec?.template ??
    (fields as Deployment).spec?.template ??
    (fields as Pod);
  return Array.isArray(spec?.containers) ? spec : undefined;
}

function isSlow(probe: Probe): boolean {
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe ?? {};
  // An object that comes from CEL holds its integers as bigints.
  return Number(initialDelaySeconds) + Number(periodSeconds) * Number(failureThreshold) > SLOW_PROBE_SECONDS;
}

/** The settings of a Pod or workload that reach into its node or switch a protection off, by their word in `mayChange`. */
export function unsafeSettings(fields: Fields): string[] {
  const spec = podSpecOf(fields);
  if (!spec) return [];
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const profiles = [spec, ...containers].flatMap(({ securityContext: context }) => [
    context?.seccompProfile,
    context?.appArmorProfile,
  ]);
  const groups = [...(spec.securityContext?.supplementalGroups ?? []), spec.securityContext?.fsGroup];
  const isSet = {
    hostIPC: spec.hostIPC,
    hostNetwork: spec.hostNetwork,
    hostPID: spec.hostPID,
    hostPath: spec.volumes?.some(({ hostPath }) => hostPath),
    hostPort: containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)),
    privileged: containers.some(({ securityContext }) => securityContext?.privileged),
    'capabilities.add': containers.some(({ securityContext }) =>
      // The restricted Pod Security Standard allows this one.
      securityContext?.capabilities?.add?.some((name) => name !== 'NET_BIND_SERVICE'),
    ),
    Unconfined: profiles.some((profile) => profile?.type === 'Unconfined'),
    rootGroup: groups.some((id) => Number(id) === 0),
    slowProbe: containers.some(({ livenessProbe, readinessProbe }) => isSlow(livenessProbe) || isSlow(readinessProbe)),
  };
  return Object.entries(isSet).flatMap(([word, value]) => (value ? word : []));
}

/** The settings of a Service that open it further or change which Pods get its traffic. */
export function serviceSettings(fields: Fields): string[] {
  const { spec = {} } = fields as Service;
  const isSet = {
    externalIPs: spec.externalIPs?.length,
    internalTrafficPolicy: spec.internalTrafficPolicy === 'Local',
    // The peers of a StatefulSet find each other this way, through a headless Service.
    publishNotReadyAddresses: spec.publishNotReadyAddresses && spec.clusterIP !== 'None',
    sessionAffinity: spec.sessionAffinity === 'ClientIP',
  };
  return Object.entries(isSet).flatMap(([word, value]) => (value ? word : []));
}

/** What changes how an Ingress serves or which class others get, by the last part of its name. */
export function routingSettings(fields: Fields): string[] {
  const { metadata, spec } = fields as Ingress;
  const annotations = Object.entries(metadata?.annotations ?? {})
    .filter(
      ([key, value]) => value !== 'false' && (key.startsWith('nginx.ingress.') || key.endsWith('/is-default-class')),
    )
    .map(([key]) => key.split('/').at(-1)!);
  return [...annotations, ...(spec?.tls?.length ? ['tls'] : []), ...(spec?.defaultBackend ? ['defaultBackend'] : [])];
}

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  Unconfined: 'an Unconfined profile',
  adminCredentials: "an administrator's credential",
  anonymous: 'anonymous access',
  exposedKey: 'access for every user of the node',
  noLeaderElection: '--leader-elect=false',
  systemDirectory: "a mount of the node's /, /etc, /root or /var",
  rootGroup: 'membership of group 0',
  slowProbe: `a probe that needs over ${SLOW_PROBE_SECONDS / 60} minutes to notice a failure`,
};

export const describeSetting = (word: string): string => DESCRIPTIONS[word] ?? word;
