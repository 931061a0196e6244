import 'reflect-metadata';
import { X509Certificate, type KeyObject } from 'node:crypto';
// In Node.js 20, `toLegacyObject` leaves node:tls half loaded unless that was loaded first.
import 'node:tls';
import type { TLSSocket } from 'node:tls';
import * as x509 from '@peculiar/x509';
import { parseTime, rfc3339 } from '../../../base/clock/index.ts';
import type { Credentials } from '../interfaces.ts';
import { remembered } from '../../../base/collections/index.ts';
import { parseCertificate } from '../../machinery/credentials/certificates.ts';

const CLIENT_USAGES = ['1.3.6.1.5.5.7.3.2', '2.5.29.37.0'];

interface Known {
  readonly subject: Credentials['certificate'];
  /** Only a refusal needs it, and reading the extensions is slow. */
  readonly identifier: () => string;
  /** What is wrong with it at any time. */
  readonly flaw: string | undefined;
  readonly notBefore: number;
  readonly notAfter: number;
}

export interface CertificateVerdict {
  readonly subject?: Credentials['certificate'];
  /** In the words of the API server's log. */
  readonly error?: string;
}

/**
 * Who the callers are by their client certificates. The certificate must be signed by the cluster's authority and be valid
 * at the cluster's own time, which may be far from that of TLS; so the signature is checked here, once a connection.
 */
export class ClientCertificates {
  readonly #authority: X509Certificate;
  readonly #key: KeyObject;
  readonly #known = new WeakMap<TLSSocket, Known | false>();
  readonly #knownText = remembered(256, (text) => {
    const certificate = parseCertificate(text);
    return certificate ? this.#read(certificate) : false;
  });

  /** @param authority PEM */
  constructor(authority: string) {
    this.#authority = new X509Certificate(authority);
    this.#key = this.#authority.publicKey;
  }

  /** Undefined: the caller showed none. */
  of(socket: TLSSocket, now: number): CertificateVerdict | undefined {
    let known = this.#known.get(socket);
    if (known === undefined) {
      const raw = socket.getPeerCertificate()?.raw;
      known = (raw && this.#read(new X509Certificate(raw))) ?? false;
      this.#known.set(socket, known);
    }
    return verdictOn(known, now);
  }

  /** The same for a certificate in PEM, which a part in this process found in its kubeconfig. */
  ofText(text: string, now: number): CertificateVerdict | undefined {
    return verdictOn(this.#knownText(text), now);
  }

  #read(certificate: X509Certificate): Known {
    const subject = certificate.toLegacyObject().subject as { CN?: string; O?: string | string[] } | undefined;
    // The cluster keeps its credentials when it loads a snapshot, whose clock may be from before they were made.
    const cameWithCluster = certificate.validFrom === this.#authority.validFrom;
    let identifier: string | undefined;
    return {
      subject: {
        commonName: subject?.CN ?? '',
        organizations: [subject?.O ?? []].flat(),
        fingerprint: certificate.fingerprint256.replaceAll(':', '').toLowerCase(),
      },
      identifier: () => (identifier ??= identifierOf(certificate)),
      flaw: this.#flawOf(certificate),
      notBefore: cameWithCluster ? -Infinity : parse(certificate.validFrom),
      notAfter: parse(certificate.validTo),
    };
  }

  #flawOf(certificate: X509Certificate): string | undefined {
    if (!certificate.checkIssued(this.#authority) || !certificate.verify(this.#key))
      return 'x509: certificate signed by unknown authority';
    const usages = certificate.keyUsage as readonly string[] | undefined;
    const isForClients = usages?.some((usage) => CLIENT_USAGES.includes(usage)) ?? true;
    return isForClients ? undefined : 'x509: certificate specifies an incompatible key usage';
  }
}

/** models apiserver/pkg/authentication/request/x509, where the front proxy's verifier and the client CA's both fail */
function verdictOn(known: Known | false, now: number): CertificateVerdict | undefined {
  if (!known) return undefined;
  const error = timeProblem(known, now) ?? known.flaw;
  if (!error) return { subject: known.subject };
  return { error: `[${error}, verifying certificate ${known.identifier()} failed: ${error}]` };
}

/** models apiserver/pkg/authentication/request/x509: certificateIdentifier */
function identifierOf({ raw, serialNumber }: X509Certificate): string {
  const certificate = new x509.X509Certificate(new Uint8Array(raw));
  const withColons = (hex = ''): string => hex.toUpperCase().replace(/..(?=.)/g, '$&:');
  const subjectKey = withColons(certificate.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId);
  const authorityKey = withColons(certificate.getExtension(x509.AuthorityKeyIdentifierExtension)?.keyId);
  return `SN=${BigInt(`0x${serialNumber.replace('-', '')}`)}, SKID=${subjectKey}, AKID=${authorityKey}`;
}

function timeProblem({ notBefore, notAfter }: Known, now: number): string | undefined {
  if (notBefore <= now && now <= notAfter) return undefined;
  const limit = now < notBefore ? `before ${rfc3339(notBefore)}` : `after ${rfc3339(notAfter)}`;
  return `x509: certificate has expired or is not yet valid: current time ${rfc3339(now)} is ${limit}`;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Nov 25 01:03:00 2026 GMT` */
function parse(text: string): number {
  const [, month = '', day, hours, minutes, seconds, year] =
    /^(\w{3}) +(\d+) (\d+):(\d+):(\d+) (\d+) GMT$/.exec(text) ?? [];
  return parseTime(
    `${year}-${String(MONTHS.indexOf(month) + 1).padStart(2, '0')}-${String(day).padStart(2, '0')}T${hours}:${minutes}:${seconds}Z`,
  );
}
