import type { PodSpec } from '../../../contracts/k8s/index.ts';
import { configMapNamesOf, secretNamesOf } from '../../machinery/pods/pod-references.ts';

/** By the field of a volume, or of a source of a projected one. */
const VOLUME_REFERENCES: Readonly<Record<string, string>> = {
  azureFile: 'secrets',
  csi: 'csidrivers (via CSI volumes)',
  glusterfs: 'endpoints (via glusterFS volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
  clusterTrustBundle: 'clustertrustbundles',
  podCertificate: 'podcertificates',
};

/** The first resource that a Pod needs from the API server, in the kubelet's words. models pkg/api/pod: HasAPIObjectReference */
export function apiReferenceOf(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName || spec.serviceAccount) return 'serviceaccounts';
  if (secretNamesOf(spec).size > 0) return 'secrets';
  if (configMapNamesOf(spec).size > 0) return 'configmaps';
  if (spec.resourceClaims?.length) return 'resourceclaims';
  const sources = (spec.volumes ?? []).flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])]);
  const fields = sources.flatMap((source) => Object.entries(source).filter(([, value]) => value));
  return fields.map(([field]) => VOLUME_REFERENCES[field]).find(Boolean);
}
