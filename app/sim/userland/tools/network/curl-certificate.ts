// What `curl -v` tells of the server's certificate. models curl 7.88: servercert in lib/vtls/openssl.c
import type { X509Certificate } from 'node:crypto';
import { isAddress } from '../../../network/network.ts';
import { isSelfSigned } from '../../../network/tls.ts';

/** `insecure`: curl was told not to verify it. */
export type Verification = 'trusted' | 'other-name' | 'insecure';

const NO_CERTIFICATE = "[simulator] This server's own certificate is not simulated, so curl cannot show it.";

const nameOf = (name: string | undefined = ''): string => name.replace(/\\(.)/g, '$1').split('\n').join('; ');

export function certificateLines(
  certificate: X509Certificate | undefined,
  host: string,
  verification: Verification,
): string[] {
  if (!certificate) return [NO_CERTIFICATE];
  const opening = [
    '* Server certificate:',
    `*  subject: ${nameOf(certificate.subject)}`,
    `*  start date: ${certificate.validFrom}`,
    `*  expire date: ${certificate.validTo}`,
  ];
  const issuer = `*  issuer: ${nameOf(certificate.issuer)}`;
  if (verification === 'other-name')
    return certificate.subjectAltName ? [...opening, `*  subjectAltName does not match ${host}`] : opening;
  if (verification === 'trusted')
    return [...opening, `*  ${matchOf(certificate, host)}`, issuer, '*  SSL certificate verify ok.'];
  // With -k, curl loads no authority.
  const result = isSelfSigned(certificate)
    ? 'self-signed certificate (18)'
    : 'unable to get local issuer certificate (20)';
  return [...opening, issuer, `*  SSL certificate verify result: ${result}, continuing anyway.`];
}

function matchOf(certificate: X509Certificate, host: string): string {
  if (isAddress(host) && certificate.checkIP(host)) return `subjectAltName: host "${host}" matched cert's IP address!`;
  const name = certificate.checkHost(host, { subject: 'never' });
  return name ? `subjectAltName: host "${host}" matched cert's "${name}"` : `common name: ${host} (matched)`;
}
