import { createPrivateKey, X509Certificate } from 'node:crypto';
import { parseTime } from '../../base/clock/index.ts';
import type { Connection } from '../machinery/streams.ts';
import { isAddress } from './network.ts';
import { parseCertificate } from '../machinery/credentials/certificates.ts';

/**
 * TLS as far as the simulated network has it: a handshake by which both sides know that they speak it, with the server's real
 * certificate in it, and nothing secret after it. A server without TLS answers a hello with an HTTP 400, as real ones do.
 */
const encoder = new TextEncoder();

/** What a client sends first. */
export const CLIENT_HELLO = encoder.encode('\u0016\u0003\u0001\n');
/** What busybox sends before its version 1.37: servers written in Go refuse it since Go 1.26. */
export const OLD_BUSYBOX_HELLO = encoder.encode('\u0016\u0003\u0001\r');
const ILLEGAL_PARAMETER = 47;
export const UNKNOWN_CA = 48;
export const CERTIFICATE_REQUIRED = 116;

/** What a client shows. It has proved to itself that it holds the key. */
export interface ClientIdentity {
  /** PEM */
  readonly certificate?: string | undefined;
}

/** @param host the server's name is sent along, unless it is an address. models SNI */
export function helloWith(certificate = '', host = ''): Uint8Array {
  const name = host === '' || isAddress(host) ? '' : ` ${host}`;
  return encoder.encode(`\u0016\u0003\u0001${Buffer.from(certificate).toString('base64')}${name}\n`);
}

/** Splits the first bytes of a connection into the client's hello and what follows it. */
export function readHello(first: Uint8Array): {
  readonly client: ClientIdentity;
  readonly serverName: string | undefined;
  readonly rest: Uint8Array;
} {
  const end = Math.max(CLIENT_HELLO.length - 1, first.indexOf(10, 3));
  const [encoded = '', serverName] = Buffer.from(first.subarray(3, end)).toString().split(' ');
  const shown = Buffer.from(encoded, 'base64').toString();
  return { client: { certificate: certificatesIn(shown)[0]?.toString() }, serverName, rest: first.subarray(end + 1) };
}

/** The certificates in a PEM text. Keys and damaged blocks are passed over. */
export function certificatesIn(text: string): X509Certificate[] {
  return (text.match(/-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g) ?? []).flatMap(
    (pem) => parseCertificate(pem) ?? [],
  );
}

/** In milliseconds. */
export const expiryOf = ({ validTo }: X509Certificate): number => parseTime(validTo);

/** Whether one of these authorities signed the first certificate. Both are PEM. */
export function isSignedBy(certificate: string, authorities: string): boolean {
  const [shown] = certificatesIn(certificate);
  return shown !== undefined && certificatesIn(authorities).some(({ publicKey }) => shown.verify(publicKey));
}

export const isSelfSigned = (certificate: X509Certificate): boolean => certificate.verify(certificate.publicKey);

/** Whether the private key belongs to the first certificate. Both are PEM. */
export function isKeyOf(certificate: string, key: string): boolean {
  try {
    return certificatesIn(certificate)[0]?.checkPrivateKey(createPrivateKey(key)) ?? false;
  } catch {
    return false;
  }
}

export const isHandshake = (bytes: Uint8Array | undefined): boolean => bytes?.[0] === 0x16;

export interface ServerIdentity {
  /** PEM */
  readonly certificate: string;
  /** Further certificates of a gateway, which shows the one that covers the host. The client picks it. */
  readonly alternatives?: readonly string[];
  /** Such as `1.3`; any if absent. The client compares them with its own, which stands in for negotiation. */
  readonly versions?: readonly string[] | undefined;
  /** For TLS 1.2, as OpenSSL names them; any if absent. */
  readonly ciphers?: readonly string[] | undefined;
  /** What both sides agree to speak. models ALPN */
  readonly protocol: 'http/1.1' | 'h2';
}

export function serverHello(identity: ServerIdentity = { certificate: '', protocol: 'http/1.1' }): Uint8Array {
  return encoder.encode(`\u0016\u0003\u0003${JSON.stringify(identity)}\n`);
}

/** The other side does not speak TLS. */
export class NoTls extends Error {}

/** The other side breaks the handshake off, with the number of its reason. */
export class TlsAlert extends Error {
  readonly code: number;

  constructor(code: number) {
    super(`alert code ${code}`);
    this.code = code;
  }
}

/** A client's part of the handshake. Throws {@link NoTls} and {@link TlsAlert}. */
export async function startTls(connection: Connection, hello: Uint8Array = CLIENT_HELLO): Promise<ServerIdentity> {
  connection.output.write(hello);
  const answer = await connection.input.read();
  if (answer?.[0] === 0x15) throw new TlsAlert(answer[3]!);
  if (!answer || !isHandshake(answer)) throw new NoTls('the server speaks no TLS');
  return JSON.parse(new TextDecoder().decode(answer.subarray(3))) as ServerIdentity;
}

/**
 * The part of a server that is written in Go. Undefined: it does not take the client, which was told so.
 * @param requiredCa PEM: the client must show a certificate that this CA signed
 */
export async function acceptTls(
  connection: Connection,
  identity: ServerIdentity,
  requiredCa?: string,
): Promise<ClientIdentity | undefined> {
  const first = await connection.input.read();
  if (!first) return undefined;
  const refuse = (answer: Uint8Array): undefined => void connection.output.write(answer);
  const alert = (code: number): undefined => refuse(Uint8Array.of(0x15, 3, 3, code));
  if (!isHandshake(first))
    return refuse(encoder.encode('HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n'));
  if (first[3] === OLD_BUSYBOX_HELLO[3]) return alert(ILLEGAL_PARAMETER);
  const { client, rest } = readHello(first);
  if (requiredCa !== undefined && !isSignedBy(client.certificate ?? '', requiredCa))
    return alert(client.certificate ? UNKNOWN_CA : CERTIFICATE_REQUIRED);
  connection.input.unread(rest);
  connection.output.write(serverHello(identity));
  return client;
}

/** The one for that host, or else the server's default. Undefined if the server's certificate is not simulated. */
export function certificateFor(
  { certificate, alternatives = [] }: ServerIdentity,
  host: string,
): X509Certificate | undefined {
  if (certificate === '') return undefined;
  const offered = [certificate, ...alternatives].map((pem) => new X509Certificate(pem));
  return offered.find((one) => one.checkHost(host)) ?? offered[0];
}

/** Without such names, curl compares the host with the common name. Go does not. */
export const hasAlternativeNames = ({ subjectAltName = '' }: X509Certificate): boolean =>
  /\b(DNS|IP Address):/.test(subjectAltName);

export const commonNameOf = ({ subject }: X509Certificate): string => /^CN=(.*)$/m.exec(subject)?.[1] ?? '';

/**
 * Is the certificate signed by one of these authorities, still valid, and for that host?
 * @param authorities PEM, one after the other
 */
export function verifyServer(
  identity: ServerIdentity,
  host: string,
  authorities: string,
  now: number,
): 'trusted' | 'only-common-name' | 'expired' | 'unknown-issuer' | 'other-name' {
  const shown = certificateFor(identity, host);
  if (!shown || !isSignedBy(shown.toString(), authorities)) return 'unknown-issuer';
  if (expiryOf(shown) < now) return 'expired';
  if (!hasAlternativeNames(shown)) {
    const isNamed = isAddress(host) ? commonNameOf(shown) === host : shown.checkHost(host) !== undefined;
    return isNamed ? 'only-common-name' : 'other-name';
  }
  const name = isAddress(host) ? shown.checkIP(host) : shown.checkHost(host, { subject: 'never' });
  return name === undefined ? 'other-name' : 'trusted';
}
