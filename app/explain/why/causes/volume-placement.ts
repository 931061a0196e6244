import { matchesNodeSelector } from '../../../base/k8s/node-selector.ts';
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
  Stored,
} from '../../../contracts/k8s/index.ts';
import { claimsOf } from '../../objects/pods.ts';
import { formatSelector } from '../../objects/selectors.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { nodesOf, placementRule } from './placement.ts';

type Volume = Stored<PersistentVolume>;

/** The bound volumes of a Pod that only some nodes can use. */
export function pinnedVolumes(pod: Stored<Pod>, { objects }: Investigation): Volume[] {
  return claimsOf(pod)
    .flatMap((claim) => objects.get<PersistentVolumeClaim>(claim)?.spec?.volumeName ?? [])
    .flatMap((name) => objects.get<PersistentVolume>({ kind: 'PersistentVolume', name }) ?? [])
    .filter(({ spec }) => spec?.nodeAffinity?.required);
}

export const canUse = (node: Stored<Node>, volumes: readonly Volume[]): boolean =>
  volumes.every(({ spec }) => matchesNodeSelector(spec!.nodeAffinity!.required!, node));

export function describeAffinity(volume: Volume): string {
  const terms = volume.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return `${named(volume)} has the node affinity ${terms.map(formatSelector).join(' or ')}`;
}

/** Why no node suits both the Pod's own rules and all its volumes. No toleration can help then. */
export function volumeConflict(pod: Stored<Pod>, volumes: readonly Volume[], context: Investigation): Finding {
  const nodes = nodesOf(context);
  const homeless = volumes.find((volume) => !nodes.some((node) => canUse(node, [volume])));
  if (homeless) return about(homeless, `${describeAffinity(homeless)}, and no node matches it.`);
  const affinities = volumes.map(describeAffinity).join('; ');
  const conflict = nodes.some((node) => canUse(node, volumes))
    ? `${affinities}, but the Pod has the ${placementRule(pod.spec)}. No node matches both.`
    : `No node can use all the Pod's volumes: ${affinities}.`;
  return about(volumes[0]!, conflict + earlyBinding(volumes, context));
}

function earlyBinding(volumes: readonly Volume[], { objects }: Investigation): string {
  const classes = volumes
    .filter(({ metadata }) => metadata.annotations?.['pv.kubernetes.io/provisioned-by'])
    .flatMap(({ spec }) => spec?.storageClassName ?? [])
    .filter((name) => objects.get<StorageClass>({ kind: 'StorageClass', name })?.volumeBindingMode === 'Immediate');
  if (classes.length === 0) return '';
  return ` StorageClass ${listed(classes)} has volumeBindingMode: Immediate, which places a disk without regard to its Pod. Use WaitForFirstConsumer for new claims.`;
}
