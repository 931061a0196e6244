import type { ObjectMeta, PodSpec } from '../../contracts/k8s/index.ts';
import { workloadKeyOf } from './workload.ts';

const DIGEST_LENGTH = 7;

/** The first container's image without its registry and path: `nginx:1.27`. */
export function imageTagOf(spec: PodSpec | undefined): string {
  const [name = '', digest] = (spec?.containers?.[0]?.image ?? '').split('@');
  const short = name.split('/').at(-1)!;
  return digest && !short.includes(':') ? `${short}@${digest.replace(/^\w+:/, '').slice(0, DIGEST_LENGTH)}` : short;
}

/**
 * Of a Pod or ReplicaSet: `NAMESPACE/KIND/NAME#HASH`, equal for all that were made from one template of one workload.
 * Every view takes a Pod's colour from it.
 */
export function versionOf(kind: string, metadata: ObjectMeta = {}): string {
  const { 'pod-template-hash': template, 'controller-revision-hash': revision } = metadata.labels ?? {};
  return `${metadata.namespace ?? ''}/${workloadKeyOf(kind, metadata)}#${template ?? revision ?? ''}`;
}
