import type { ClusterCertificates, KeyAndCertificate, ServingCertificate } from '../../../apiserver/pki/pki.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { certificatesIn, expiryOf, isSignedBy } from '../../../network/tls.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { reissuedCertificate } from '../kubeadm/issue.ts';
import { readFile } from '../read-file.ts';

const YEAR_MS = 365 * 86_400_000;

/**
 * What `--tls-cert-file` holds as the API server starts. A client outside the cluster has another clock and dials the
 * loopback address, so it is shown a stand-in that it accepts or refuses for the same reason.
 */
export function readServingCertificate(process: Process, flags: CommandFlags): ServingCertificate | undefined {
  const [path, keyPath] = [flags.text('tls-cert-file'), flags.text('tls-private-key-file')];
  if (!path || !keyPath) return undefined;
  const parsed = certificatesIn(readFile(process, path))[0]!;
  const certificate = parsed.toString();
  const notAfter = expiryOf(parsed);
  let isTrusted: boolean | undefined;
  let expired: KeyAndCertificate | undefined;
  let untrusted: KeyAndCertificate | undefined;
  return {
    path,
    certificate,
    notAfter,
    forOutside(cluster, aheadMs) {
      if (process.world.clock.now() > notAfter) return (expired ??= endingAt(cluster, notAfter - aheadMs));
      isTrusted ??= isSignedBy(certificate, cluster.authority.certificate);
      return isTrusted ? cluster.server : (untrusted ??= withoutAuthority(cluster.server));
    },
  };
}

function endingAt({ authority, server }: ClusterCertificates, notAfter: number): KeyAndCertificate {
  const validity = { notBefore: notAfter - YEAR_MS, notAfter };
  return { key: server.key, certificate: reissuedCertificate(authority, server.certificate, validity) };
}

function withoutAuthority(server: KeyAndCertificate): KeyAndCertificate {
  return { key: server.key, certificate: reissuedCertificate(server, server.certificate, {}) };
}
