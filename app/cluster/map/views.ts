import type {
  ContainerRole,
  ContainerView,
  NodeView,
  PodView,
  Resources,
  ServiceView,
} from '../../contracts/ipc/map.ts';
import type { Container, ContainerStatus, EndpointSlice, Node, Pod, Service } from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import type { TableRow } from '../cluster.ts';
import { lackOf, taintsAndLabels } from '../descriptions/node.ts';
import { podRules, resourceRules } from '../descriptions/pod.ts';
import { probesOf } from './probes.ts';
import { versionOf } from './version.ts';
import { workloadKeyOf } from './workload.ts';

type Rows<T> = ReadonlyMap<string, TableRow<T>>;

const STATIC = 'kubernetes.io/config.mirror';

export function podViews(rows: Rows<Pod>): PodView[] {
  return [...rows].map(([uid, { object, cells }]) => {
    const { metadata, spec, status } = object;
    const owner = metadata?.ownerReferences?.find(({ controller }) => controller);
    return {
      uid,
      namespace: metadata?.namespace ?? '',
      name: metadata?.name ?? '',
      ...(spec?.nodeName ? { node: spec.nodeName } : {}),
      ...(status?.podIP ? { ip: status.podIP } : {}),
      ...(owner
        ? { owner: `${owner.kind}/${owner.name}` }
        : { rules: podRules(spec), resources: resourceRules(object) }),
      workload: workloadKeyOf('Pod', metadata),
      version: versionOf('Pod', metadata),
      ...(spec?.containers?.[0]?.image ? { image: spec.containers[0].image } : {}),
      ...(metadata?.creationTimestamp ? { createdAt: metadata.creationTimestamp } : {}),
      requests: requestsOf(object),
      status: cells['Status'] ?? status?.phase ?? '',
      phase: status?.phase ?? 'Unknown',
      ready: status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') ?? false,
      ...whyOf(object),
      containers: (spec?.containers ?? []).map((container) => ({
        ...containerView(
          container,
          status?.containerStatuses?.find(({ name }) => name === container.name),
        ),
        ...profilesOf(container, object),
      })),
      ...helpersOf(object),
      isStatic: metadata?.annotations?.[STATIC] !== undefined,
      deleting: metadata?.deletionTimestamp !== undefined,
    };
  });
}

/** A container's own message first, then the Pod's, then the scheduler's. */
function whyOf({ status }: Pod): { why?: string } {
  const states = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
    ({ name, state }) => {
      const { waiting, terminated } = state ?? {};
      return (
        waiting?.message ??
        terminated?.message ??
        (terminated?.exitCode ? `${name} ended with exit code ${terminated.exitCode}.` : undefined)
      );
    },
  );
  const why =
    states.find(Boolean) ??
    status?.message ??
    status?.conditions?.find(({ type, status: value }) => type === 'PodScheduled' && value === 'False')?.message;
  return why ? { why } : {};
}

function helpersOf({ spec, status }: Pod): Pick<PodView, 'helpers'> {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.ephemeralContainerStatuses ?? [])];
  const view = (container: Container, role: ContainerRole): ContainerView => {
    const own = statuses.find(({ name }) => name === container.name);
    return { ...containerView(container, own), role };
  };
  const helpers = [
    ...(spec?.initContainers ?? []).map((one) => view(one, one.restartPolicy === 'Always' ? 'sidecar' : 'init')),
    ...(spec?.ephemeralContainers ?? []).map((one) => view(one, 'debug')),
  ];
  return helpers.length > 0 ? { helpers } : {};
}

function containerView(container: Container, status: ContainerStatus | undefined): ContainerView {
  const probes = probesOf(container);
  const { running, terminated, waiting } = status?.state ?? {};
  const reason = waiting?.reason ?? terminated?.reason;
  return {
    name: container.name,
    state: running ? 'running' : terminated ? 'terminated' : 'waiting',
    ready: status?.ready ?? false,
    restarts: status?.restartCount ?? 0,
    ...(reason ? { reason } : {}),
    ...(probes.length > 0 ? { probes } : {}),
    ...limitsOf(container),
  };
}

function limitsOf({ resources }: Container): Pick<ContainerView, 'requests' | 'limits'> {
  const [requests, limits] = [resources?.requests, resources?.limits].map((amounts) =>
    Object.entries(amounts ?? {})
      .map(([resource, quantity]) => `${resource} ${quantity}`)
      .join(' · '),
  );
  return limits ? { limits, ...(requests ? { requests } : {}) } : {};
}

/** A container's own profile replaces that of its Pod. */
function profilesOf({ securityContext: own }: Container, { spec }: Pod): Pick<ContainerView, 'appArmor' | 'seccomp'> {
  const [appArmor, seccomp] = (['appArmorProfile', 'seccompProfile'] as const).map((field) => {
    const profile = own?.[field] ?? spec?.securityContext?.[field];
    return profile?.type === 'Unconfined' ? undefined : (profile?.localhostProfile ?? profile?.type);
  });
  return { ...(appArmor && { appArmor }), ...(seccomp && { seccomp }) };
}

function marksOf(node: Node, versions: readonly string[] = []): Pick<NodeView, 'marks' | 'lack'> {
  const marks = [...versions, ...taintsAndLabels(node)];
  const lack = lackOf(node);
  return { ...(marks.length > 0 && { marks }), ...(lack && { lack }) };
}

const ROLES = ['control-plane', 'etcd'] as const;
/** The control plane first, then those who do the work. */
const orderOf = ({ role }: NodeView): number => ['control-plane', 'worker', 'etcd'].indexOf(role);

/** The versions of the kubelets and API servers, by node. Empty unless they differ, as during an upgrade. */
function differingVersions(nodes: Rows<Node>, pods: Rows<Pod>): Map<string | undefined, string[]> {
  const kubelets = [...nodes.values()].map(({ object: { metadata, status } }) => ({
    node: metadata?.name,
    program: 'kubelet',
    version: status?.nodeInfo?.kubeletVersion,
  }));
  const servers = [...pods.values()]
    .filter(({ object }) => object.metadata?.labels?.['component'] === 'kube-apiserver')
    .map(({ object: { spec } }) => ({
      node: spec?.nodeName,
      program: 'kube-apiserver',
      version: /:(v\d[^@]*)/.exec(spec?.containers?.[0]?.image ?? '')?.[1],
    }));
  const all = [...kubelets, ...servers].filter(({ version }) => version);
  if (all.every(({ version }) => version === all[0]!.version)) return new Map();
  const byNode = [...groupBy(all, ({ node }) => node)];
  return new Map(byNode.map(([node, own]) => [node, own.map(({ program, version }) => `${program} ${version}`)]));
}

export function nodeViews(rows: Rows<Node>, pods: Rows<Pod>): NodeView[] {
  const requested = requestsByNode(pods);
  const versions = differingVersions(rows, pods);
  return [...rows.values()]
    .map(({ object, cells }): NodeView => {
      const { metadata, status } = object;
      const name = metadata?.name ?? '';
      const sum = requested.get(name) ?? { cpu: 0, memory: 0 };
      const address = status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
      const zone = metadata?.labels?.['topology.kubernetes.io/zone'];
      const allocatable = {
        cpu: amount(status?.allocatable?.['cpu']),
        memory: amount(status?.allocatable?.['memory']),
      };
      return {
        name,
        role: ROLES.find((role) => metadata?.labels?.[`node-role.kubernetes.io/${role}`] !== undefined) ?? 'worker',
        ready: status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') ?? false,
        status: cells['Status'] ?? '',
        ...(address ? { address } : {}),
        ...(object.spec?.podCIDR ? { podRange: object.spec.podCIDR } : {}),
        ...(zone ? { zone } : {}),
        ...marksOf(object, versions.get(name)),
        cpuRequested: share(sum.cpu, allocatable.cpu),
        memoryRequested: share(sum.memory, allocatable.memory),
        allocatable,
      };
    })
    .sort((a, b) => orderOf(a) - orderOf(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
}

function requestsByNode(pods: Rows<Pod>): Map<string, { cpu: number; memory: number }> {
  const sums = new Map<string, { cpu: number; memory: number }>();
  for (const { object } of pods.values()) {
    const node = object.spec?.nodeName;
    if (!node || object.status?.phase === 'Succeeded' || object.status?.phase === 'Failed') continue;
    const sum = sums.get(node) ?? { cpu: 0, memory: 0 };
    const { cpu, memory } = requestsOf(object);
    sum.cpu += cpu;
    sum.memory += memory;
    sums.set(node, sum);
  }
  return sums;
}

/** Init containers run one at a time, beside the sidecars that started before them. */
function requestsOf({ spec }: Pod): Resources {
  const total = (resource: keyof Resources): number => {
    const requested = ({ resources }: Container): number => amount(resources?.requests?.[resource]);
    let sidecars = 0;
    let peak = 0;
    for (const container of spec?.initContainers ?? []) {
      peak = Math.max(peak, sidecars + requested(container));
      if (container.restartPolicy === 'Always') sidecars += requested(container);
    }
    const running = (spec?.containers ?? []).reduce((sum, container) => sum + requested(container), sidecars);
    return Math.max(peak, running) + amount(spec?.overhead?.[resource]);
  };
  return { cpu: total('cpu'), memory: total('memory') };
}

const share = (part: number, whole: number): number => (whole > 0 ? Math.min(1, part / whole) : 0);

const SUFFIXES: Readonly<Record<string, number>> = {
  m: 1e-3,
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
};

/** A quantity as a number, good enough for a bar: `250m` → 0.25, `8Gi` → 8589934592. */
function amount(quantity: unknown): number {
  const match = /^([0-9.]+)([A-Za-z]*)$/.exec(String(quantity ?? '0'));
  return match ? Number(match[1]) * (SUFFIXES[match[2]!] ?? 1) : 0;
}

export function serviceViews(rows: Rows<Service>, slices: Rows<EndpointSlice>): ServiceView[] {
  const slicesOf = groupBy(
    slices.values(),
    ({ object: { metadata } }) => `${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name']}`,
  );
  return [...rows].map(([uid, { object, cells }]) => {
    const { metadata, spec, status } = object;
    const [entrance] = status?.loadBalancer?.ingress ?? [];
    const externalAddress = entrance?.ip ?? entrance?.hostname;
    const own = slicesOf.get(`${metadata?.namespace}/${metadata?.name}`) ?? [];
    const podUids = own.flatMap(({ object: slice }) =>
      (slice.endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .flatMap(({ targetRef }) => (targetRef?.kind === 'Pod' && targetRef.uid ? [targetRef.uid] : [])),
    );
    return {
      uid,
      namespace: metadata?.namespace ?? '',
      name: metadata?.name ?? '',
      type: spec?.type ?? 'ClusterIP',
      clusterIP: spec?.clusterIP ?? '',
      ...(externalAddress && { externalAddress }),
      ports: (cells['Port(s)'] ?? '').split(',').filter(Boolean),
      podUids: [...new Set(podUids)],
    };
  });
}
