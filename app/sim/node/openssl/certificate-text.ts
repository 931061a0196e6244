import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { createHash, createPublicKey } from 'node:crypto';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const KEY_USAGES = [
  'Digital Signature',
  'Non Repudiation',
  'Key Encipherment',
  'Data Encipherment',
  'Key Agreement',
  'Certificate Sign',
  'CRL Sign',
  'Encipher Only',
  'Decipher Only',
];
const PURPOSES: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'TLS Web Server Authentication',
  '1.3.6.1.5.5.7.3.2': 'TLS Web Client Authentication',
  '1.3.6.1.5.5.7.3.3': 'Code Signing',
  '1.3.6.1.5.5.7.3.4': 'E-mail Protection',
};
const NAMES: Readonly<Record<string, string>> = { dns: 'DNS', ip: 'IP Address', email: 'email', url: 'URI' };

type Signed = x509.X509Certificate | x509.Pkcs10CertificateRequest;

/** `Dec 16 12:36:09 2026 GMT` */
function when(date: Date): string {
  return `${MONTHS[date.getUTCMonth()]} ${String(date.getUTCDate()).padStart(2)} ${date.toISOString().slice(11, 19)} ${date.getUTCFullYear()} GMT`;
}

/** `O=system:masters, CN=admin` → `O = system:masters, CN = admin` */
export const nameOf = (name: string): string => name.replace(/(^|, |\+)([A-Za-z]+)=/g, '$1$2 = ');
const bytes = (data: ArrayBuffer | Uint8Array): string[] =>
  [...new Uint8Array(data)].map((byte) => byte.toString(16).padStart(2, '0'));

/** Rows of so many bytes each, with colons. */
function rows(all: readonly string[], perRow: number, indent: string): string {
  const lines: string[] = [];
  for (let at = 0; at < all.length; at += perRow)
    lines.push(`${indent}${all.slice(at, at + perRow).join(':')}${at + perRow < all.length ? ':' : ''}\n`);
  return lines.join('');
}

function signatureName({ signatureAlgorithm }: Signed): string {
  const { name, hash } = signatureAlgorithm as unknown as {
    readonly name: string;
    readonly hash?: { readonly name: string };
  };
  const digest = (hash?.name ?? 'SHA-256').replace('-', '');
  return name === 'ECDSA'
    ? `ecdsa-with-${digest}`
    : name === 'Ed25519'
      ? 'ED25519'
      : `${digest.toLowerCase()}WithRSAEncryption`;
}

function serialText(serial: string): string {
  const number = BigInt(`0x${serial}`);
  return number < 2n ** 63n
    ? ` ${number} (0x${number.toString(16)})\n`
    : `\n            ${serial.toLowerCase().match(/../g)!.join(':')}\n`;
}

function publicKeyText({ publicKey }: Signed): string {
  const { name, namedCurve, modulusLength } = publicKey.algorithm as {
    name: string;
    namedCurve?: string;
    modulusLength?: number;
  };
  const raw = new Uint8Array(publicKey.rawData);
  if (namedCurve !== undefined) {
    const bits = Number(/\d+/.exec(namedCurve)![0]);
    const point = bytes(raw.slice(-(2 * Math.ceil(bits / 8) + 1)));
    const known = namedCurve === 'P-256' ? 'prime256v1' : `secp${bits}r1`;
    return `            Public Key Algorithm: id-ecPublicKey\n                Public-Key: (${bits} bit)\n                pub:\n${rows(point, 15, ' '.repeat(20))}                ASN1 OID: ${known}\n                NIST CURVE: ${namedCurve}\n`;
  }
  if (modulusLength === undefined) return `            Public Key Algorithm: ${name}\n`;
  const modulus = Buffer.from(
    createPublicKey({ key: Buffer.from(raw), format: 'der', type: 'spki' }).export({ format: 'jwk' }).n!,
    'base64url',
  );
  return `            Public Key Algorithm: rsaEncryption\n                Public-Key: (${modulusLength} bit)\n                Modulus:\n${rows(['00', ...bytes(modulus)], 15, ' '.repeat(20))}                Exponent: 65537 (0x10001)\n`;
}

export function extensionText(extension: x509.Extension): [name: string, value: string] | undefined {
  if (extension instanceof x509.KeyUsagesExtension)
    return ['Key Usage', KEY_USAGES.filter((_, bit) => (extension.usages & (1 << bit)) !== 0).join(', ')];
  if (extension instanceof x509.ExtendedKeyUsageExtension)
    return ['Extended Key Usage', extension.usages.map((usage) => PURPOSES[String(usage)] ?? String(usage)).join(', ')];
  if (extension instanceof x509.BasicConstraintsExtension)
    return [
      'Basic Constraints',
      `CA:${extension.ca ? 'TRUE' : 'FALSE'}${extension.pathLength === undefined ? '' : `, pathlen:${extension.pathLength}`}`,
    ];
  if (extension instanceof x509.SubjectAlternativeNameExtension)
    return [
      'Subject Alternative Name',
      extension.names.items
        .map(({ type, value }) => `${NAMES[type] ?? type}:${value === '::1' ? '0:0:0:0:0:0:0:1' : value}`)
        .join(', '),
    ];
  if (extension instanceof x509.SubjectKeyIdentifierExtension)
    return ['Subject Key Identifier', extension.keyId.toUpperCase().match(/../g)!.join(':')];
  if (extension instanceof x509.AuthorityKeyIdentifierExtension && extension.keyId)
    return ['Authority Key Identifier', extension.keyId.toUpperCase().match(/../g)!.join(':')];
  return undefined;
}

/** models openssl 3.0: X509_print_ex */
function certificateText(certificate: x509.X509Certificate): string {
  const algorithm = signatureName(certificate);
  const extensions = certificate.extensions.flatMap((extension) => {
    const shown = extensionText(extension);
    return shown
      ? [`            X509v3 ${shown[0]}: ${extension.critical ? 'critical' : ''}\n                ${shown[1]}\n`]
      : [];
  });
  return `Certificate:\n    Data:\n        Version: 3 (0x2)\n        Serial Number:${serialText(certificate.serialNumber)}        Signature Algorithm: ${algorithm}\n        Issuer: ${nameOf(certificate.issuer)}\n        Validity\n            Not Before: ${when(certificate.notBefore)}\n            Not After : ${when(certificate.notAfter)}\n        Subject: ${nameOf(certificate.subject)}\n        Subject Public Key Info:\n${publicKeyText(certificate)}${extensions.length > 0 ? `        X509v3 extensions:\n${extensions.join('')}` : ''}    Signature Algorithm: ${algorithm}\n    Signature Value:\n${rows(bytes(certificate.signature), 18, '        ')}`;
}

/** models openssl 3.0: X509_REQ_print_ex */
export function requestText(request: x509.Pkcs10CertificateRequest): string {
  const extensions = request.extensions.flatMap((extension) => {
    const shown = extensionText(extension);
    return shown ? [`                X509v3 ${shown[0]}: \n                    ${shown[1]}\n`] : [];
  });
  return `Certificate Request:\n    Data:\n        Version: 1 (0x0)\n        Subject: ${nameOf(request.subject)}\n        Subject Public Key Info:\n${publicKeyText(request)}        Attributes:\n${extensions.length > 0 ? '' : '            (none)\n'}            Requested Extensions:\n${extensions.join('')}    Signature Algorithm: ${signatureName(request)}\n    Signature Value:\n${rows(bytes(request.signature), 18, '        ')}`;
}

export const SHOWN: Readonly<Record<string, (certificate: x509.X509Certificate) => string>> = {
  text: certificateText,
  serial: ({ serialNumber }) => `serial=${serialNumber.toUpperCase()}\n`,
  subject: ({ subject }) => `subject=${nameOf(subject)}\n`,
  issuer: ({ issuer }) => `issuer=${nameOf(issuer)}\n`,
  dates: ({ notBefore, notAfter }) => `notBefore=${when(notBefore)}\nnotAfter=${when(notAfter)}\n`,
  startdate: ({ notBefore }) => `notBefore=${when(notBefore)}\n`,
  enddate: ({ notAfter }) => `notAfter=${when(notAfter)}\n`,
  fingerprint: ({ rawData }) =>
    `SHA1 Fingerprint=${createHash('sha1').update(new Uint8Array(rawData)).digest('hex').toUpperCase().match(/../g)!.join(':')}\n`,
};
