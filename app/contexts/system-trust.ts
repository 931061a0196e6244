import { existsSync, readFileSync } from 'node:fs';
import tls from 'node:tls';

/** Where Debian, Red Hat, SUSE and Alpine keep their bundle. */
const BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/** What kubectl trusts when the kubeconfig names no authority. Node alone would use only its built-in list. */
export function systemAuthorities(): string[] {
  const bundle = [process.env['SSL_CERT_FILE'] ?? '', ...BUNDLES].find((file) => existsSync(file));
  // The fallback Electron lacks it. It also reads the stores of macOS and Windows.
  const { getCACertificates } = tls as { getCACertificates?: (type: 'system') => string[] };
  return [
    ...tls.rootCertificates,
    ...(getCACertificates?.('system') ?? []),
    ...(bundle ? [readFileSync(bundle, 'utf8')] : []),
  ];
}
