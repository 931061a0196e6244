import type { X509Certificate } from 'node:crypto';
import type { Process } from '../../../linux/processes/process.ts';
import type { Url } from '../../../machinery/network/http-client.ts';
import type { Connection } from '../../../machinery/streams.ts';
import {
  certificateFor,
  commonNameOf,
  hasAlternativeNames,
  certificatesIn,
  helloWith,
  isKeyOf,
  isSelfSigned,
  startTls,
  TlsAlert,
  UNKNOWN_CA,
  verifyServer,
  type ServerIdentity,
} from '../../../network/tls.ts';
import { CIPHER_SUITES, openSslName } from '../../../settings/tls-settings.ts';
import { resolvePath } from '../input.ts';
import type { Options } from '../options.ts';
import { certificateLines } from './curl-certificate.ts';
import { CurlError } from './curl-request.ts';

const VERSIONS = ['1.0', '1.1', '1.2', '1.3'];
/** OpenSSL 3 uses no older version at its default security level. */
const USABLE = ['1.2', '1.3'];
const BUNDLE = '/etc/ssl/certs/ca-certificates.crt';
const OPENSSL = 'OpenSSL/3.0.20';
/** Words of OpenSSL's cipher lists that stand for many ciphers. */
const CIPHER_GROUP = /^(ALL|DEFAULT|HIGH)\b/;

type Verdict = Exclude<ReturnType<typeof verifyServer>, 'only-common-name'>;

/** Each sets curl's lowest version. */
export const TLS_VERSION_FLAGS = ['tlsv1', ...VERSIONS.map((version) => `tlsv${version}`)];

/** The handshake, and whether the server is who it should be. @returns what is spoken then */
export async function secure(
  process: Process,
  given: Options,
  { host }: Url,
  connection: Connection,
): Promise<ServerIdentity['protocol']> {
  const ciphers = ciphersOf(given);
  const identity = await startTls(connection, helloWith(clientCertificate(process, given), host)).catch(
    (error: unknown) => {
      if (!(error instanceof TlsAlert)) throw error;
      const alert =
        error.code === UNKNOWN_CA
          ? '0A000418:SSL routines::tlsv1 alert unknown ca'
          : '0A00045C:SSL routines::tlsv13 alert certificate required';
      throw new CurlError(56, `OpenSSL SSL_read: ${OPENSSL}: error:${alert}, errno 0`);
    },
  );
  const version = sharedVersion(given, identity.versions);
  if (!version) throw new CurlError(35, `${OPENSSL}: error:0A00042E:SSL routines::tlsv1 alert protocol version`);
  if (version === '1.2' && identity.ciphers && !identity.ciphers.some((cipher) => ciphers?.includes(cipher) ?? true))
    throw new CurlError(35, `${OPENSSL}: error:0A000410:SSL routines::sslv3 alert handshake failure`);
  const found = given.flags.has('k') ? 'insecure' : verify(process, given, host, identity);
  const certificate = certificateFor(identity, host);
  // These two end the handshake before curl shows anything.
  if (given.flags.has('v') && found !== 'unknown-issuer' && found !== 'expired') {
    const lines = certificateLines(certificate, host, found);
    process.error(`* SSL connection using TLSv${version}\n${lines.join('\n')}\n`);
  }
  if (found !== 'trusted' && found !== 'insecure') throw notVerified(found, host, certificate);
  return identity.protocol;
}

function readIfThere(process: Process, name: string): string | undefined {
  const path = resolvePath(process, name);
  return process.world.files.isFile(path) ? process.world.files.readText(path) : undefined;
}

/** Undefined: no client certificate is asked for. */
function clientCertificate(process: Process, given: Options): string | undefined {
  const name = given.value('E');
  if (name === undefined) return undefined;
  const text = readIfThere(process, name);
  const certificate = certificatesIn(text ?? '')[0]?.toString();
  const error =
    text === undefined ? '80000002:system library::No such file or directory' : '0480006C:PEM routines::no start line';
  if (!certificate)
    throw new CurlError(
      58,
      `could not load PEM client certificate from ${name}, OpenSSL error error:${error}, (no key found, wrong pass phrase, or wrong file format?)`,
    );
  const keyName = given.value('key') ?? name;
  if (!isKeyOf(certificate, readIfThere(process, keyName) ?? ''))
    throw new CurlError(58, `unable to set private key file: '${keyName}' type PEM`);
  return certificate;
}

/** Undefined: any. */
function ciphersOf(given: Options): readonly string[] | undefined {
  const text = given.value('ciphers');
  if (text === undefined || CIPHER_GROUP.test(text)) return undefined;
  const known = CIPHER_SUITES.map(openSslName);
  const ciphers = text.split(/[:, ]/).filter((name) => known.includes(name));
  if (ciphers.length === 0) throw new CurlError(59, `failed setting cipher list: ${text}`);
  return ciphers;
}

/** The newest version that the server accepts within the range that curl's flags allow. */
function sharedVersion(given: Options, accepted: readonly string[] = USABLE): string | undefined {
  const lowest = VERSIONS.findLast((version) => given.flags.has(`tlsv${version}`)) ?? '1.0';
  const highest = VERSIONS.find((version) => version === given.value('tls-max')) ?? '1.3';
  return USABLE.findLast((version) => version >= lowest && version <= highest && accepted.includes(version));
}

function verify(process: Process, given: Options, host: string, identity: ServerIdentity): Verdict {
  const chosen = given.value('cacert');
  const authorities = readIfThere(process, chosen ?? BUNDLE);
  if (chosen && authorities === undefined) throw new CurlError(77, `error setting certificate file: ${chosen}`);
  const verdict = verifyServer(identity, host, authorities ?? '', process.world.clock.now());
  return verdict === 'only-common-name' ? 'trusted' : verdict;
}

function notVerified(found: Exclude<Verdict, 'trusted'>, host: string, certificate?: X509Certificate): CurlError {
  const isOwnIssuer = certificate !== undefined && isSelfSigned(certificate);
  const problem = {
    'other-name':
      certificate && !hasAlternativeNames(certificate)
        ? `SSL: certificate subject name '${commonNameOf(certificate)}' does not match target host name '${host}'`
        : `SSL: no alternative certificate subject name matches target host name '${host}'`,
    'unknown-issuer': `SSL certificate problem: ${isOwnIssuer ? 'self-signed certificate' : 'unable to get local issuer certificate'}`,
    expired: 'SSL certificate problem: certificate has expired',
  }[found];
  return new CurlError(
    60,
    `${problem}\nMore details here: https://curl.se/docs/sslcerts.html\n\ncurl failed to verify the legitimacy of the server and therefore could not\nestablish a secure connection to it. To learn more about this situation and\nhow to fix it, please visit the web page mentioned above.`,
  );
}
