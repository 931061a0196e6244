import type {
  ConfigMap,
  Container,
  CronJob,
  Deployment,
  KubeObject,
  Pod,
  PodSpec,
  Stored,
  Volume,
} from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import type { ConfigSource } from '../../objects/pods.ts';
import { linkTo, selectedPods, withVerb, type Link } from './link.ts';

export function podLinks(pod: Stored<Pod>, source: ObjectSource): Link[] {
  return specLinks(pod, pod.spec, source);
}

/** A workload shows its template's references only while it has no Pods to show them. */
export function templateLinks(workload: Stored<Deployment>, source: ObjectSource): Link[] {
  if (selectedPods(workload, workload.spec?.selector, source).length > 0) return [];
  return specLinks(workload, workload.spec?.template?.spec, source);
}

export function cronJobLinks(cronJob: Stored<CronJob>, source: ObjectSource): Link[] {
  return cronJob.status?.lastScheduleTime
    ? []
    : specLinks(cronJob, cronJob.spec?.jobTemplate.spec?.template.spec, source);
}

export function specLinks(from: KubeObject, spec: PodSpec | undefined, source: ObjectSource): Link[] {
  if (!spec) return [];
  const { volumes = [], initContainers = [], containers, imagePullSecrets = [], serviceAccountName } = spec;
  // Every Pod gets the API access volume and, unless it names another, the default ServiceAccount.
  const ownVolumes = volumes.filter(({ name }) => !name.startsWith('kube-api-access-'));
  return [
    ...ownVolumes.flatMap((volume) => withVerb('mounts', volumeLinks(from, volume, source))),
    ...[...initContainers, ...containers].flatMap((container) =>
      withVerb('reads env', environmentLinks(from, container, source)),
    ),
    ...imagePullSecrets.flatMap(({ name }) => linkTo(from, 'uses', 'Secret', name)),
    ...(serviceAccountName === 'default'
      ? []
      : withVerb('runs as', linkTo(from, 'uses', 'ServiceAccount', serviceAccountName))),
  ];
}

function volumeLinks(from: KubeObject, volume: Volume, source: ObjectSource): Link[] {
  const secret = volume.secret && { ...volume.secret, name: volume.secret.secretName };
  const mounts = [{ configMap: volume.configMap, secret }, ...(volume.projected?.sources ?? [])];
  return [
    ...linkTo(from, 'uses', 'PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName),
    ...mounts.flatMap((mount) => configLinks(from, 'ConfigMap', mount.configMap, source)),
    ...mounts.flatMap((mount) => configLinks(from, 'Secret', mount.secret, source)),
  ];
}

function environmentLinks(from: KubeObject, { env = [], envFrom = [] }: Container, source: ObjectSource): Link[] {
  return [
    ...env.flatMap(({ valueFrom }) => configLinks(from, 'ConfigMap', valueFrom?.configMapKeyRef, source)),
    ...env.flatMap(({ valueFrom }) => configLinks(from, 'Secret', valueFrom?.secretKeyRef, source)),
    ...envFrom.flatMap(({ configMapRef }) => configLinks(from, 'ConfigMap', configMapRef, source)),
    ...envFrom.flatMap(({ secretRef }) => configLinks(from, 'Secret', secretRef, source)),
  ];
}

function configLinks(
  from: KubeObject,
  kind: string,
  reference: ConfigSource | undefined,
  source: ObjectSource,
): Link[] {
  const [link] = linkTo(from, 'uses', kind, reference?.name, reference?.optional);
  if (!reference || !link) return [];
  const config = source.get<ConfigMap>(link.target);
  if (!config || reference.optional) return [link];
  const wanted = reference.key ? [reference.key] : (reference.items ?? []).map(({ key }) => key);
  const missingKeys = wanted
    .filter((key) => !Object.hasOwn({ ...config.data, ...config.binaryData }, key))
    .map((key): Link => ({
      relation: 'uses',
      target: { ...link.target, kind: 'Key', name: key },
      problem: `${kind} ${reference.name} has no key ${key}`,
    }));
  return [link, ...missingKeys];
}
