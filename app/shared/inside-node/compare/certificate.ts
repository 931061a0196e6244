import { ifReadable, type CertificateFacts } from '../../../contracts/inspection/node-facts.ts';

/** The API server's certificate on disk, against the clock and the one that it presents. `renewed` harms nobody yet. */
export function certificateDifference(
  { notAfter, servedNotAfter }: CertificateFacts,
  now: number,
): 'expired' | 'expired-but-renewed' | 'renewed' | undefined {
  const served = ifReadable(servedNotAfter) ?? notAfter;
  if (served <= now) return notAfter > now ? 'expired-but-renewed' : 'expired';
  return served === notAfter ? undefined : 'renewed';
}
