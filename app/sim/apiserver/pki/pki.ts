import 'reflect-metadata';
import * as x509 from '@peculiar/x509';

x509.cryptoProvider.set(crypto);
const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const DAY_MS = 86_400_000;

export interface KeyAndCertificate {
  /** PEM */
  readonly key: string;
  /** PEM */
  readonly certificate: string;
}

/** The cluster's certificates: one authority, the API server's own, and one for the learner. */
export interface ClusterCertificates {
  readonly authority: KeyAndCertificate;
  readonly server: KeyAndCertificate;
  readonly admin: KeyAndCertificate;
  /** Whom no role can shut out; clusters of earlier versions have none, there the administrator is one. */
  readonly superAdmin?: KeyAndCertificate;
  /** Who may act as these parts; clusters of earlier versions have none. */
  readonly scheduler?: KeyAndCertificate;
  readonly controllerManager?: KeyAndCertificate;
}

/** What one API server presents to its clients. */
export interface ServingCertificate {
  /** Of the file that it was read from. */
  readonly path: string;
  /** PEM */
  readonly certificate: string;
  /** On the cluster's clock. */
  readonly notAfter: number;
  /** For a client on the learner's computer, whose clock is behind the cluster's by `aheadMs`. */
  forOutside(cluster: ClusterCertificates, aheadMs: number): KeyAndCertificate;
}

/** Names by which the API server is reached. */
const SERVER_NAMES: x509.JsonGeneralNames = [
  { type: 'dns', value: 'localhost' },
  { type: 'dns', value: 'kubernetes' },
  { type: 'dns', value: 'kubernetes.default' },
  { type: 'dns', value: 'kubernetes.default.svc' },
  { type: 'dns', value: 'kubernetes.default.svc.cluster.local' },
  { type: 'ip', value: '127.0.0.1' },
  { type: 'ip', value: '10.96.0.1' },
];

/** Makes all certificates of a cluster, as kubeadm names them. @param now real milliseconds: TLS knows no virtual time. */
export async function makeCertificates(now: number): Promise<Required<ClusterCertificates>> {
  const validity = { notBefore: new Date(now - DAY_MS), notAfter: new Date(now + 3650 * DAY_MS) };
  const authorityKeys = await generate();
  const authority = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: '01',
    name: 'CN=kubernetes',
    ...validity,
    signingAlgorithm: ALGORITHM,
    keys: authorityKeys,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.digitalSignature, true),
      await x509.SubjectKeyIdentifierExtension.create(authorityKeys.publicKey),
    ],
  });
  // Python 3.13 and later refuse a chain without key identifiers.
  const authorityId = await x509.AuthorityKeyIdentifierExtension.create(authorityKeys.publicKey);
  const issue = async (
    serialNumber: string,
    subject: string,
    extensions: x509.Extension[],
  ): Promise<KeyAndCertificate> => {
    const keys = await generate();
    const certificate = await x509.X509CertificateGenerator.create({
      serialNumber,
      subject,
      issuer: authority.subject,
      ...validity,
      signingAlgorithm: ALGORITHM,
      publicKey: keys.publicKey,
      signingKey: authorityKeys.privateKey,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        authorityId,
        ...extensions,
      ],
    });
    return { key: await pem(keys.privateKey), certificate: certificate.toString('pem') };
  };
  const client = (): x509.Extension => new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth]);
  const [server, admin, scheduler, controllerManager, superAdmin] = await Promise.all([
    issue('02', 'CN=kube-apiserver', [
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension(SERVER_NAMES),
    ]),
    issue('03', 'O=kubeadm:cluster-admins, CN=kubernetes-admin', [client()]),
    issue('04', 'CN=system:kube-scheduler', [client()]),
    issue('05', 'CN=system:kube-controller-manager', [client()]),
    issue('06', 'O=system:masters, CN=kubernetes-super-admin', [client()]),
  ]);
  return {
    authority: { key: await pem(authorityKeys.privateKey), certificate: authority.toString('pem') },
    server,
    admin,
    scheduler,
    controllerManager,
    superAdmin,
  };
}

async function generate(): Promise<CryptoKeyPair> {
  return await crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

async function pem(key: CryptoKey): Promise<string> {
  const bytes = await crypto.subtle.exportKey('pkcs8', key);
  return x509.PemConverter.encode(bytes, 'PRIVATE KEY');
}
