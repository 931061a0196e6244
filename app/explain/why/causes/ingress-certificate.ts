import { X509Certificate } from 'node:crypto';
import { servableCertificate } from '../../../base/k8s/tls-secret.ts';
import type { Ingress, Secret, Stored } from '../../../contracts/k8s/index.ts';
import { about, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** Each Secret under `tls` that is missing, holds no certificate, or holds one for another host. */
export function certificateProblems(ingress: Stored<Ingress>, context: Investigation): (Finding | undefined)[] {
  const hasNone = `${named(ingress)} has no TLS certificate.`;
  return (ingress.spec?.tls ?? []).map(({ secretName: name, hosts = [] }) => {
    if (!name) return undefined;
    const ref = { kind: 'Secret', namespace: ingress.metadata.namespace, name };
    const secret = context.objects.get<Secret>(ref);
    if (!secret) return resultOf(context.missing(ref), ingress, hasNone);
    // A real cluster's Secrets are watched without their data.
    if (context.cluster.provider !== 'sim') return undefined;
    const certificate = servableCertificate(secret);
    if (!certificate) {
      const unusable = about(secret, `${named(secret)} does not hold a certificate and its key.`);
      return resultOf(unusable, ingress, hasNone);
    }
    const host = hosts.find((one) => !new X509Certificate(certificate).checkHost(one));
    if (!host) return undefined;
    const mismatch = about(secret, `The certificate in ${named(secret)} is not valid for that host.`);
    // Another entry may still have a certificate for it.
    return resultOf(mismatch, ingress, `${named(ingress)} lists ${named(secret)} for ${host}.`);
  });
}
