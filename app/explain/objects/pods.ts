import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type {
  Container,
  ContainerStatus,
  KubeObject,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Stored,
} from '../../contracts/k8s/index.ts';
import { conditionOf } from './conditions.ts';

export const isReady = (pod: Stored<Pod>): boolean => conditionOf(pod, 'Ready')?.status === 'True';

export const isFinished = ({ status }: Stored<Pod>): boolean =>
  status?.phase === 'Succeeded' || status?.phase === 'Failed';

export const isActive = (pod: Stored<Pod>): boolean => !isFinished(pod) && !pod.metadata.deletionTimestamp;

export function containersOf(spec: PodSpec | undefined): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}

export function containerStatusesOf({ status }: Stored<Pod>): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

export function podTemplateOf(workload: KubeObject): PodTemplateSpec | undefined {
  return (workload as { spec?: { template?: PodTemplateSpec } }).spec?.template;
}

/** The number of a port that is given by number or by name. */
export function portNumber(pod: Stored<Pod>, port: number | string): number | undefined {
  if (typeof port === 'number') return port;
  return containersOf(pod.spec)
    .flatMap(({ ports }) => ports ?? [])
    .find(({ name }) => name === port)?.containerPort;
}

export function claimsOf({ metadata, spec }: Stored<Pod>): ObjectRef[] {
  return (spec?.volumes ?? []).flatMap((volume) => {
    const name = volume.ephemeral ? `${metadata.name}-${volume.name}` : volume.persistentVolumeClaim?.claimName;
    return name ? [{ kind: 'PersistentVolumeClaim', namespace: metadata.namespace, name }] : [];
  });
}

/** A ConfigMap or Secret that a Pod reads. */
export interface ConfigReference {
  readonly ref: ObjectRef;
  readonly keys: readonly string[];
  readonly isOptional: boolean;
  /** `volume config`, `the variable DB_HOST` */
  readonly usedFor: string;
}

export interface ConfigSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

export function configReferencesOf({ metadata: { namespace }, spec }: Stored<Pod>): ConfigReference[] {
  const references: ConfigReference[] = [];
  const add = (usedFor: string, configMap?: ConfigSource, secret?: ConfigSource): void => {
    const source = configMap ?? secret;
    const name = source?.name ?? source?.secretName;
    if (!source || !name) return;
    const keys = source.key ? [source.key] : (source.items ?? []).map(({ key }) => key);
    const ref = { kind: configMap ? 'ConfigMap' : 'Secret', namespace, name };
    references.push({ ref, keys, isOptional: source.optional ?? false, usedFor });
  };
  for (const volume of spec?.volumes ?? [])
    for (const source of volume.projected?.sources ?? [volume])
      add(`volume ${volume.name}`, source.configMap, source.secret);
  for (const { name, env = [], envFrom = [] } of containersOf(spec)) {
    for (const source of envFrom) add(`the environment of container ${name}`, source.configMapRef, source.secretRef);
    for (const { name: variable, valueFrom } of env)
      add(`the variable ${variable}`, valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef);
  }
  return references;
}
