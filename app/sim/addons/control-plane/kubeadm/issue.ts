import 'reflect-metadata';
import { createHash, generateKeyPairSync } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { remembered } from '../../../../base/collections/index.ts';
import { issueCertificate, type Authority } from '../../../controllers/csr-signing/certificate.ts';

export const KUBELET_PKI = '/var/lib/kubelet/pki';
const YEAR_MS = 365 * 86_400_000;
const BACKDATE_MS = 300_000;

function forOneYear(identity: string, now: number): { notBefore: number; notAfter: number; serialNumber: bigint } {
  const digest = createHash('sha256').update(`${identity} ${now}`).digest();
  return { notBefore: now - BACKDATE_MS, notAfter: now + YEAR_MS, serialNumber: digest.readBigUInt64BE() >> 1n };
}

type Changes = Partial<Parameters<typeof issueCertificate>[1]>;

/** Parsing is slow, and every control plane node starts from the same certificate. */
const parsed = remembered(4, (pem) => new x509.X509Certificate(pem));

/** The same certificate, apart from these changes and its signer. */
export function reissuedCertificate(authority: Authority, pem: string, changes: Changes): string {
  const old = parsed(pem);
  return issueCertificate(authority, {
    serialNumber: BigInt(`0x${old.serialNumber}`),
    notBefore: old.notBefore.getTime(),
    notAfter: old.notAfter.getTime(),
    subject: Buffer.from(old.subjectName.toArrayBuffer()),
    publicKey: Buffer.from(old.publicKey.rawData),
    extensions: old.extensions,
    ...changes,
  });
}

/** Valid for a year from now. Its start stays, because TLS checks it by the real clock, which may be behind. */
export function renewedCertificate(authority: Authority, pem: string, now: number): string {
  const { serialNumber, notAfter } = forOneYear(parsed(pem).serialNumber, now);
  return reissuedCertificate(authority, pem, { serialNumber, notAfter });
}

/** A serving certificate that is also valid for these machines' names and addresses. */
export function certificateAlsoFor(
  authority: Authority,
  pem: string,
  machines: readonly { readonly name: string; readonly address: string }[],
): string {
  const added = machines.flatMap(({ name, address }): x509.JsonGeneralNames => [
    { type: 'dns', value: name },
    { type: 'ip', value: address },
  ]);
  const extensions = parsed(pem).extensions.map((extension) =>
    extension instanceof x509.SubjectAlternativeNameExtension
      ? new x509.SubjectAlternativeNameExtension([...extension.names.toJSON(), ...added])
      : extension,
  );
  return reissuedCertificate(authority, pem, { extensions });
}

const NOT_A_CA = new x509.BasicConstraintsExtension(false, undefined, true);
const CLIENT = new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth]);
const SERVER = new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]);

/** The client certificate that kubelet.conf names, and the serving certificate, by path. */
export function kubeletCertificates(authority: Authority, node: string, now: number): Record<string, string> {
  const keys = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = keys.privateKey.export({ type: 'sec1', format: 'pem' }).toString();
  const publicKey = keys.publicKey.export({ type: 'spki', format: 'der' });
  const issue = (name: string, usage: x509.Extension): string =>
    issueCertificate(authority, {
      ...forOneYear(name, now),
      subject: Buffer.from(new x509.Name(name).toArrayBuffer()),
      publicKey,
      extensions: [usage, NOT_A_CA],
    });
  return {
    [`${KUBELET_PKI}/kubelet-client-current.pem`]: issue(`O=system:nodes, CN=system:node:${node}`, CLIENT) + key,
    [`${KUBELET_PKI}/kubelet.crt`]: issue(`CN=${node}@${Math.floor(now / 1_000)}`, SERVER),
    [`${KUBELET_PKI}/kubelet.key`]: key,
  };
}
