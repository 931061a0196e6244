import type {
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

export function podLinks(pod: Stored<Pod>): Link[] {
  return specLinks(pod, pod.spec);
}

/** A workload shows its template's references only while it has no Pods to show them. */
export function templateLinks(workload: Stored<Deployment>, source: ObjectSource): Link[] {
  if (selectedPods(workload, workload.spec?.selector, source).length > 0) return [];
  return specLinks(workload, workload.spec?.template?.spec);
}

export function cronJobLinks(cronJob: Stored<CronJob>): Link[] {
  return cronJob.status?.lastScheduleTime ? [] : specLinks(cronJob, cronJob.spec?.jobTemplate.spec?.template.spec);
}

export function specLinks(from: KubeObject, spec: PodSpec | undefined): Link[] {
  if (!spec) return [];
  const { volumes = [], initContainers = [], containers, imagePullSecrets = [], serviceAccountName } = spec;
  // Every Pod gets the API access volume and, unless it names another, the default ServiceAccount.
  const ownVolumes = volumes.filter(({ name }) => !name.startsWith('kube-api-access-'));
  return [
    ...ownVolumes.flatMap((volume) => withVerb('mounts', volumeLinks(from, volume))),
    ...[...initContainers, ...containers].flatMap((container) =>
      withVerb('reads env', environmentLinks(from, container)),
    ),
    ...imagePullSecrets.flatMap(({ name }) => linkTo(from, 'uses', 'Secret', name)),
    ...(serviceAccountName === 'default'
      ? []
      : withVerb('runs as', linkTo(from, 'uses', 'ServiceAccount', serviceAccountName))),
  ];
}

function volumeLinks(from: KubeObject, volume: Volume): Link[] {
  const secret = volume.secret && { ...volume.secret, name: volume.secret.secretName };
  const mounts = [{ configMap: volume.configMap, secret }, ...(volume.projected?.sources ?? [])];
  return [
    ...linkTo(from, 'uses', 'PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName),
    ...mounts.flatMap((mount) => configLinks(from, 'ConfigMap', mount.configMap)),
    ...mounts.flatMap((mount) => configLinks(from, 'Secret', mount.secret)),
  ];
}

function environmentLinks(from: KubeObject, { env = [], envFrom = [] }: Container): Link[] {
  return [
    ...env.flatMap(({ valueFrom }) => configLinks(from, 'ConfigMap', valueFrom?.configMapKeyRef)),
    ...env.flatMap(({ valueFrom }) => configLinks(from, 'Secret', valueFrom?.secretKeyRef)),
    ...envFrom.flatMap(({ configMapRef }) => configLinks(from, 'ConfigMap', configMapRef)),
    ...envFrom.flatMap(({ secretRef }) => configLinks(from, 'Secret', secretRef)),
  ];
}

const configLinks = (from: KubeObject, kind: string, reference: ConfigSource | undefined): Link[] =>
  linkTo(from, 'uses', kind, reference?.name, reference?.optional);
