import { generateKeyPairSync } from 'node:crypto';
import { makeCertificates, type ClusterCertificates } from '../apiserver/pki/pki.ts';
import type { Timeline } from './timeline.ts';

/** With them everybody knows the cluster again: clients its certificate, the API server its tokens. */
export interface ClusterKeys {
  readonly certificates: ClusterCertificates;
  /** PEM: signs tokens of service accounts. */
  readonly tokenKey: string;
  /** The cluster ran with other keys, which its Pods and its published CA may still have. */
  readonly isRenewalDue?: boolean;
}

export const KEYS = '/sim/keys';

/**
 * The keys that the cluster has, or new ones.
 * @param given certificates that clients know already, whatever the cluster had
 */
export async function clusterKeys(records: Timeline, now: number, given?: ClusterCertificates): Promise<ClusterKeys> {
  const known = records.get<ClusterKeys>(KEYS);
  if (known && (!given || given.authority.key === known.certificates.authority.key)) return known;
  const keys: ClusterKeys = {
    certificates: given ?? known?.certificates ?? (await makeCertificates(now)),
    tokenKey:
      known?.tokenKey ??
      generateKeyPairSync('ec', {
        namedCurve: 'P-256',
        privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
        publicKeyEncoding: { type: 'spki', format: 'pem' },
      }).privateKey,
    ...(records.last.revision > 1 && { isRenewalDue: true }),
  };
  records.put(KEYS, keys);
  return keys;
}
