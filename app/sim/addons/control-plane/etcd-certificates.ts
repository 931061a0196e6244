import 'reflect-metadata';
import { createECDH, createHash, createPrivateKey, createPublicKey } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { remembered } from '../../../base/collections/index.ts';
import { issueCertificate, type Authority } from '../../controllers/csr-signing/certificate.ts';

const PKI = '/etc/kubernetes/pki';
const { clientAuth, serverAuth } = x509.ExtendedKeyUsage;
/** Subject and usages, by path below the PKI folder. models kubeadm: phases/certs/certlist.go */
const ISSUED: Readonly<Record<string, readonly [subject: string, usages: string[]]>> = {
  'etcd/healthcheck-client': ['CN=kube-etcd-healthcheck-client', [clientAuth]],
  'apiserver-etcd-client': ['CN=kube-apiserver-etcd-client', [clientAuth]],
};

/** Derived from the cluster's secret, so that every start of a cluster has the same keys without storing more. */
function derivedKey(secret: string, name: string): { key: string; publicKey: Buffer } {
  const curve = createECDH('prime256v1');
  const scalar = createHash('sha256').update(`${name} ${secret}`).digest();
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  const [d, x, y] = [scalar, point.subarray(1, 33), point.subarray(33)].map((bytes) => bytes.toString('base64url'));
  const key = createPrivateKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', d: d!, x: x!, y: y! } });
  return {
    key: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
    publicKey: createPublicKey(key).export({ type: 'spki', format: 'der' }),
  };
}

/** By path. */
type Files = Readonly<Record<string, string>>;

type Issue = (signer: Authority, subject: string, extensions: x509.Extension[]) => Authority;

/** Issues certificates that last as long as the cluster's CA. @param serialNumber they count on from it */
function issuer(cluster: Authority, serialNumber = 0n): Issue {
  const { notBefore, notAfter } = new x509.X509Certificate(cluster.certificate);
  return (signer, subject, extensions) => {
    const { key, publicKey } = derivedKey(cluster.key, subject);
    const fields = {
      notBefore: notBefore.getTime(),
      notAfter: notAfter.getTime(),
      serialNumber: ++serialNumber,
      publicKey,
      extensions,
    };
    return {
      key,
      certificate: issueCertificate(signer, {
        ...fields,
        subject: Buffer.from(new x509.Name(subject).toArrayBuffer()),
      }),
    };
  };
}

const filesFor = remembered(4, (json): { etcdAuthority: Authority; etcd: Files; apiServer: Files } => {
  const cluster = JSON.parse(json) as Authority;
  const issue = issuer(cluster);
  const isCa = [new x509.BasicConstraintsExtension(true, undefined, true)];
  // The first certificate only gives the second, self-signed one its issuer's name and key.
  const authority = issue(issue(cluster, 'CN=etcd-ca', isCa), 'CN=etcd-ca', isCa);
  const issued = Object.entries(ISSUED).map(
    ([name, [subject, usages]]) =>
      [name, issue(authority, subject, [new x509.ExtendedKeyUsageExtension(usages)])] as const,
  );
  const forClient = [new x509.ExtendedKeyUsageExtension([clientAuth])];
  const frontProxy = issue(issue(cluster, 'CN=front-proxy-ca', isCa), 'CN=front-proxy-ca', isCa);
  return {
    etcdAuthority: authority,
    etcd: asFiles({ 'etcd/ca': authority, ...Object.fromEntries(issued) }),
    apiServer: asFiles({
      'front-proxy-ca': frontProxy,
      'front-proxy-client': issue(frontProxy, 'CN=front-proxy-client', forClient),
      // In no group: a ClusterRoleBinding gives this user the kubelet's API, and nothing else.
      'apiserver-kubelet-client': issue(cluster, 'CN=kube-apiserver-kubelet-client', forClient),
    }),
  };
});

function asFiles(pairs: Readonly<Record<string, Authority>>): Files {
  return Object.fromEntries(
    Object.entries(pairs).flatMap(([name, { key, certificate }]) => [
      [`${PKI}/${name}.crt`, certificate],
      [`${PKI}/${name}.key`, key],
    ]),
  );
}

const memberFilesFor = remembered(12, (json): Files => {
  const [cluster, name, address] = JSON.parse(json) as [Authority, string, string];
  const { etcdAuthority } = filesFor(JSON.stringify(cluster));
  const issue = issuer(cluster, BigInt(address.replaceAll('.', '')) * 2n);
  const extensions = [
    new x509.ExtendedKeyUsageExtension([serverAuth, clientAuth]),
    new x509.SubjectAlternativeNameExtension([
      ...[name, 'localhost'].toSorted().map((value) => ({ type: 'dns' as const, value })),
      ...[address, '127.0.0.1', '::1'].map((value) => ({ type: 'ip' as const, value })),
    ]),
  ];
  return asFiles({
    'etcd/server': issue(etcdAuthority, 'CN=etcd-server', extensions),
    'etcd/peer': issue(etcdAuthority, 'CN=etcd-peer', extensions),
  });
});

/** etcd's own CA and the certificates that it signs. Those of a member are valid for its machine and for localhost. */
export const etcdCertificateFiles = (cluster: Authority, machine: { name: string; address: string }): Files => ({
  ...filesFor(JSON.stringify(cluster)).etcd,
  ...memberFilesFor(JSON.stringify([cluster, machine.name, machine.address])),
});

/** What the API server shows to kubelets and to extension servers. */
export const apiServerClientFiles = (cluster: Authority): Files => filesFor(JSON.stringify(cluster)).apiServer;

/** A certificate for localhost that is the same at every start of a cluster. */
export function selfSigned(cluster: Authority, name: string): string {
  const { notBefore, notAfter } = new x509.X509Certificate(cluster.certificate);
  const { key, publicKey } = derivedKey(cluster.key, name);
  const names = new x509.SubjectAlternativeNameExtension([
    { type: 'dns', value: 'localhost' },
    { type: 'ip', value: '127.0.0.1' },
  ]);
  const fields = {
    notBefore: notBefore.getTime(),
    notAfter: notAfter.getTime(),
    serialNumber: 1n,
    subject: Buffer.from(new x509.Name(`CN=${name}`).toArrayBuffer()),
    publicKey,
    extensions: [names],
  };
  return issueCertificate({ key, certificate: issueCertificate(cluster, fields) }, fields);
}
