// Objects that want something of Pods that they do not own.
import { amountOf } from '../../base/k8s/amount.ts';
import { formatSelector } from '../../base/k8s/label-selector.ts';
import type {
  EndpointSlice,
  PersistentVolumeClaim,
  PodDisruptionBudget,
  Service,
  ServiceSpec,
  Stored,
  V2HorizontalPodAutoscaler,
} from '../../contracts/k8s/index.ts';
import { isReady, uidsOf, type Comparison, type Members } from './members.ts';
import { storageTerms } from './storage.ts';
import { counted, firstFew, present } from './words.ts';

export const isApiService = ({ metadata }: Stored<Service>): boolean =>
  metadata.namespace === 'default' && metadata.name === 'kubernetes';

const targetsOf = (endpoints: NonNullable<EndpointSlice['endpoints']>): Set<string | undefined> =>
  new Set(endpoints.map(({ targetRef, addresses }) => targetRef?.uid ?? addresses[0]));

export function compareService({ metadata, spec, status }: Stored<Service>, members: Members): Comparison {
  const { name, namespace } = metadata;
  if (spec?.type === 'ExternalName')
    return { wanted: 'is an alias', actual: '', state: 'met', rows: [], note: `for ${spec.externalName}` };
  const endpoints = members
    .labelled<EndpointSlice>('EndpointSlice', namespace, ['kubernetes.io/service-name', name])
    .flatMap((slice) => slice.endpoints ?? []);
  const targets = targetsOf(endpoints.filter(({ conditions }) => conditions?.ready !== false));
  const lacksAddress = spec?.type === 'LoadBalancer' && !status?.loadBalancer?.ingress?.length;
  const state = targets.size > 0 && !lacksAddress ? 'met' : 'gap';
  const labels = Object.entries(spec?.selector ?? {});
  if (labels.length === 0)
    return {
      wanted: 'has no selector',
      actual: `leads to ${counted(targets.size, 'endpoint')}`,
      briefActual: counted(targets.size, 'endpoint'),
      state,
      rows: [],
    };
  const selected = members.selectedPods(namespace, { matchLabels: spec!.selector! });
  // The endpoints follow the Pods a moment later.
  const isBehind = !spec?.publishNotReadyAddresses && targets.size > selected.filter(isReady).length;
  // Without a ready endpoint, kube-proxy uses those that still serve while they terminate.
  const terminating = targets.size > 0 ? 0 : targetsOf(endpoints.filter(({ conditions }) => conditions?.serving)).size;
  const isUnmatched =
    targets.size === 0 && members.matchingPods(namespace, { matchLabels: spec!.selector! }).length === 0;
  const count = terminating > 0 ? `${terminating} terminating` : counted(targets.size, 'Pod');
  const notes = [
    selected.length > 0 && !selected.some(isReady) && 'no selected Pod is ready',
    lacksAddress && 'has no external address',
  ];
  return {
    wanted: `selects ${labels.map((label) => label.join('=')).join(', ')}`,
    actual: isUnmatched ? 'matches no Pod' : `${isBehind ? 'still leads' : 'leads'} to ${count}`,
    briefActual: lacksAddress && targets.size > 0 ? 'no external IP' : count,
    state,
    rows: [],
    note: notes.find((note) => note !== false),
    details: serviceRules(spec!),
  };
}

function serviceRules(spec: ServiceSpec): string[] {
  const ports = (spec.ports ?? []).flatMap(({ port, targetPort = port, protocol = 'TCP', nodePort }) => {
    const own = protocol === 'TCP' ? `port ${port}` : `port ${port}/${protocol}`;
    // A headless Service maps no ports.
    const isMapped = targetPort !== port && spec.clusterIP !== 'None';
    return present(
      isMapped ? `${own} to targetPort ${targetPort}` : own,
      nodePort !== undefined && `node port ${nodePort}`,
    ).join(', ');
  });
  return present(
    // A URL implies this port.
    ...(String(ports) === 'port 80' ? [] : firstFew(ports)),
    spec.sessionAffinity === 'ClientIP' && 'each client stays with one Pod',
    spec.externalTrafficPolicy === 'Local' && 'externalTrafficPolicy Local',
    spec.internalTrafficPolicy === 'Local' && 'internalTrafficPolicy Local',
    spec.publishNotReadyAddresses && 'also lists Pods that are not ready',
  );
}

export function compareBudget({ metadata, spec, status }: Stored<PodDisruptionBudget>, members: Members): Comparison {
  const pods = members.selectedPods(metadata.namespace, spec?.selector);
  const ready = pods.filter(isReady).length;
  const wants = status?.desiredHealthy ?? 0;
  const allowed = status?.disruptionsAllowed ?? 0;
  return {
    wanted: `wants ${wants} ready`,
    actual: `has ${ready}`,
    state: ready >= wants ? 'met' : 'gap',
    rows: [{ label: '', podUids: uidsOf(pods), missing: Math.max(0, wants - pods.length) }],
    note: allowed === 0 ? 'no Pod may be evicted' : `${counted(allowed, 'Pod')} may be evicted`,
    details: [`selects ${spec?.selector ? formatSelector(spec.selector) || 'all Pods here' : 'nothing'}`],
  };
}

export function compareClaim({ spec, status }: Stored<PersistentVolumeClaim>): Comparison {
  const wants = String(spec?.resources?.requests?.['storage'] ?? '');
  const has = status?.phase === 'Bound' ? String(status.capacity?.['storage'] ?? '') : undefined;
  const isMet = has !== undefined && amountOf(has) >= amountOf(wants);
  return {
    wanted: `wants ${wants}`,
    actual: has ? `has ${has}` : 'has no volume',
    state: status?.phase === 'Lost' ? 'failed' : isMet ? 'met' : 'gap',
    rows: [],
    details: storageTerms(spec),
  };
}

export function compareAutoscaler({ spec, status }: Stored<V2HorizontalPodAutoscaler>): Comparison {
  const { scaleTargetRef, minReplicas = 1, maxReplicas, metrics = [] } = spec;
  const note = `keeps ${scaleTargetRef.name} at ${minReplicas} to ${counted(maxReplicas, 'Pod')}`;
  const isActive = status?.conditions?.some((one) => one.type === 'ScalingActive' && one.status === 'True');
  const state = isActive && status?.desiredReplicas === status?.currentReplicas ? 'met' : 'gap';
  const resource = metrics.length === 1 ? metrics[0]!.resource : undefined;
  if (!resource) {
    const wanted = `wants ${status?.desiredReplicas ?? minReplicas}`;
    return { wanted, actual: `has ${status?.currentReplicas ?? 0}`, state, rows: [], note };
  }
  const { target } = resource;
  const current = status?.currentMetrics?.[0]?.resource?.current;
  const textOf = (value: typeof current): string | undefined => {
    if (target.type !== 'Utilization') return value?.averageValue?.toString();
    return value?.averageUtilization === undefined ? undefined : `${value.averageUtilization}%`;
  };
  return {
    wanted: `wants ${textOf(target)} ${resource.name === 'cpu' ? 'CPU' : resource.name}`,
    actual: textOf(current) ? `has ${textOf(current)}` : 'has no metrics',
    state,
    rows: [],
    note,
  };
}
