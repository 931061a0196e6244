// Which objects and fields people decide, as opposed to the cluster's own components.
import type { KubeObject, Node, Pod, Secret, Service } from '../../contracts/k8s/index.ts';

export type Fields = Readonly<Record<string, unknown>>;

const CLUSTER_KINDS = new Set([
  'CertificateSigningRequest',
  'CSINode',
  'CSIStorageCapacity',
  'Endpoints',
  'Event',
  'IPAddress',
  'Lease',
  'RangeAllocation',
  'VolumeAttachment',
]);
/** On other kinds, labels select nothing that runs. */
const LABELLED_KINDS = new Set(['Namespace', 'Node', 'Pod']);
const CLUSTER_LABEL = /^(topology\.|(failure-domain\.)?beta\.kubernetes\.io\/|node\.kubernetes\.io\/)/;
const CLUSTER_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\//;
const DECIDED_ANNOTATION = /\/is-default-class$|^nginx\.ingress\./;

/** Kubernetes, kubectl, Helm and Orrery write annotations and labels under these prefixes. */
const TOOL_KEY = /^([\w.-]+\.)?(kubernetes\.io|k8s\.io|helm\.sh|[\w-]*orrery[\w.-]*)\/|^deprecated\.daemonset\./;
/** Those among them that people set, and that change how the cluster behaves. */
const SETTING_KEY = /^(service\.(beta\.)?kubernetes\.io|scheduler\.alpha\.kubernetes\.io)\/|\/ingress\./;

const pick = (map: object | undefined, isKept: (key: string) => boolean): Fields =>
  Object.fromEntries(Object.entries(map ?? {}).filter(([key]) => isKept(key)));
const omit = (map: object | undefined, ...keys: string[]): Fields => pick(map, (key) => !keys.includes(key));

function isManagedByCluster({ kind = '', metadata }: KubeObject): boolean {
  const { labels = {}, annotations = {}, ownerReferences = [], name } = metadata;
  if (kind === 'EndpointSlice')
    return labels['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io';
  if (kind === 'Pod') return 'kubernetes.io/config.mirror' in annotations;
  if (kind === 'Secret' && name.startsWith('bootstrap-token-')) return true;
  if (kind === 'ConfigMap' && ['kube-root-ca.crt', 'cluster-info'].includes(name)) return true;
  return (
    CLUSTER_KINDS.has(kind) ||
    'kube-aggregator.kubernetes.io/automanaged' in labels ||
    ownerReferences.some(({ controller }) => controller)
  );
}

/** Without what admission, the scheduler and `kubectl debug` add. */
function podSpec({ spec }: Pod): Fields {
  const isOwn = ({ name }: { name: string }): boolean => !name.startsWith('kube-api-access-');
  const withOwnMounts = (containers: NonNullable<Pod['spec']>['containers'] = []): object[] =>
    containers.map((container) => ({ ...container, volumeMounts: container.volumeMounts?.filter(isOwn) }));
  return {
    ...omit(spec, 'nodeName', 'ephemeralContainers'),
    containers: withOwnMounts(spec?.containers),
    initContainers: withOwnMounts(spec?.initContainers),
    volumes: spec?.volumes?.filter(isOwn),
  };
}

function decidedSpec(object: KubeObject & { spec?: object }): object | undefined {
  switch (object.kind) {
    case 'Pod':
      return podSpec(object as Pod);
    case 'Node': {
      const { unschedulable, taints } = (object as Node).spec ?? {};
      return {
        unschedulable: unschedulable || undefined,
        taints: taints?.filter(({ key }) => !CLUSTER_TAINT.test(key)),
      };
    }
    case 'Service': {
      const isHeadless = (object as Service).spec?.clusterIP === 'None';
      return omit(object.spec, 'clusterIPs', 'healthCheckNodePort', ...(isHeadless ? [] : ['clusterIP']));
    }
    case 'PersistentVolume':
      return omit(object.spec, 'claimRef');
    case 'PersistentVolumeClaim':
      return omit(object.spec, 'volumeName');
    default:
      return object.spec;
  }
}

/** The labels and annotations that people set and `decidedFields` leaves out. */
export function otherMetadata({ kind = '', metadata, ...rest }: KubeObject): Fields {
  // Helm keeps a release's status in labels, and annotating a Pod is a way to refresh its volumes.
  const hasOwnLabels = !LABELLED_KINDS.has(kind) && (rest as Secret).type !== 'helm.sh/release.v1';
  return {
    labels: pick(metadata.labels, (key) => hasOwnLabels && !TOOL_KEY.test(key)),
    annotations: pick(metadata.annotations, (key) => kind !== 'Pod' && (!TOOL_KEY.test(key) || SETTING_KEY.test(key))),
  };
}

/** Undefined: the cluster manages the whole object, or it is being deleted. */
export function decidedFields(object: KubeObject): Fields | undefined {
  if (!object.metadata || object.metadata.deletionTimestamp || isManagedByCluster(object)) return undefined;
  const { labels, annotations } = object.metadata;
  const fields = {
    ...omit(object, 'apiVersion', 'kind', 'status'),
    metadata: {
      labels: pick(labels, (key) => LABELLED_KINDS.has(object.kind ?? '') && !CLUSTER_LABEL.test(key)),
      annotations: pick(annotations, (key) => DECIDED_ANNOTATION.test(key)),
    },
    ...(annotations?.['pv.kubernetes.io/provisioned-by'] && { isProvisioned: true }),
    spec: decidedSpec(object),
  };
  // As it is after being stored: without undefined values.
  return JSON.parse(JSON.stringify(fields)) as Fields;
}
