// `openssl x509` and `openssl verify`.
import 'reflect-metadata';
import { X509Certificate } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { issueAs } from '../../controllers/csr-signing/certificate.ts';
import { OpensslError, pemBlock, type Call, type Command } from './call.ts';
import { extensionText, nameOf, SHOWN } from './certificate-text.ts';
import { loadKey, publicKeyOf } from './keys.ts';
import { extensionOf, loadRequest, validityOf } from './requests.ts';

const loadCertificate = (call: Call, path: string | undefined): Promise<x509.X509Certificate> =>
  call.load(path, 'certificate', (text) => new x509.X509Certificate(pemBlock(text, 'CERTIFICATE')));

async function extensionsFor(call: Call, request: x509.Pkcs10CertificateRequest): Promise<x509.Extension[]> {
  const copied = call.value('copy_extensions')?.startsWith('copy') ? request.extensions : [];
  const lines = call.has('extfile')
    ? await call.load(call.value('extfile'), 'extensions', (text) => text.split('\n'))
    : [];
  return [...copied, ...lines.filter((line) => /^\s*\w/.test(line)).map(extensionOf)];
}

async function signRequest(call: Call): Promise<x509.X509Certificate> {
  const request = await loadRequest(call);
  const keyPath = call.has('CA')
    ? (call.value('CAkey') ?? call.value('CA'))
    : (call.value('signkey') ?? call.value('key'));
  if (keyPath === undefined)
    throw new OpensslError('We need a private key to sign with, use -key or -CAkey or -CA with private key');
  const key = await loadKey(call, keyPath);
  const authority = call.has('CA') ? await loadCertificate(call, call.value('CA')) : undefined;
  if (authority && !publicKeyOf(key).equals(Buffer.from(authority.publicKey.rawData)))
    throw new OpensslError('CA certificate and CA private key do not match');
  call.process.error(`Certificate request self-signature ok\nsubject=${nameOf(request.subject)}\n`);
  const pem = issueAs(Buffer.from((authority ?? request).subjectName.toArrayBuffer()), key, {
    // Unlike `req`, it can sign a certificate that has already expired.
    ...validityOf(call, -1),
    subject: Buffer.from(request.subjectName.toArrayBuffer()),
    publicKey: authority ? Buffer.from(request.publicKey.rawData) : publicKeyOf(key),
    extensions: await extensionsFor(call, request),
  });
  return new x509.X509Certificate(pem);
}

function namedExtensions({ extensions }: x509.X509Certificate, names: string): string[] {
  const wanted = names.toLowerCase().replace('alt', 'alternative').split(',');
  return extensions.flatMap((extension) => {
    const [name = '', value] = extensionText(extension) ?? [];
    const isWanted = wanted.includes(name.replaceAll(' ', '').toLowerCase());
    return isWanted ? [`X509v3 ${name}: ${extension.critical ? 'critical' : ''}\n    ${value}\n`] : [];
  });
}

export const x509Command: Command = {
  options: `in: out: noout checkend: ext: ${Object.keys(SHOWN).join(' ')} req CA: CAkey: CAcreateserial signkey: key: days: sha256 extfile: copy_extensions:`,
  async run(call) {
    const certificate = call.has('req') ? await signRequest(call) : await loadCertificate(call, call.value('in'));
    const shown = call.given.map(([name]) => SHOWN[name]?.(certificate) ?? '');
    shown.push(...namedExtensions(certificate, call.value('ext') ?? 'none'));
    const deadline = call.process.world.clock.now() + Number(call.value('checkend')) * 1_000;
    const expires = certificate.notAfter.getTime() < deadline;
    if (call.has('checkend')) shown.push(expires ? 'Certificate will expire\n' : 'Certificate will not expire\n');
    if (!call.has('noout')) shown.push(`${certificate.toString('pem')}\n`);
    call.save(call.value('out'), shown.join(''));
    return Number(expires);
  },
};

function problemOf(
  certificate: x509.X509Certificate,
  authority: x509.X509Certificate | undefined,
  now: number,
): string | undefined {
  const native = ({ rawData }: x509.X509Certificate): X509Certificate => new X509Certificate(Buffer.from(rawData));
  if (authority?.subject !== certificate.issuer)
    return certificate.issuer === certificate.subject
      ? '18 at 0 depth lookup: self-signed certificate'
      : '20 at 0 depth lookup: unable to get local issuer certificate';
  if (!native(certificate).verify(native(authority).publicKey))
    return '7 at 0 depth lookup: certificate signature failure';
  return certificate.notAfter.getTime() < now ? '10 at 0 depth lookup: certificate has expired' : undefined;
}

export const verify: Command = {
  options: 'CAfile:',
  async run(call) {
    const { process } = call;
    const authority = call.has('CAfile') ? await loadCertificate(call, call.value('CAfile')) : undefined;
    let status = 0;
    for (const path of call.operands.length > 0 ? call.operands : [undefined]) {
      const certificate = await loadCertificate(call, path);
      const problem = problemOf(certificate, authority, process.world.clock.now());
      const name = path ?? 'stdin';
      if (problem)
        process.error(`${nameOf(certificate.subject)}\nerror ${problem}\nerror ${name}: verification failed\n`);
      else process.print(`${name}: OK\n`);
      if (problem) status = 2;
    }
    return status;
  },
};
