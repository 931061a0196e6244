import { afterEach, beforeEach, expect, it } from 'vitest';
import { SimCluster } from '../../../assembly/sim-cluster.ts';
import { typeOnNode } from '../testing.ts';

let cluster: SimCluster;
beforeEach(async () => {
  cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true });
  await cluster.clock.advance(5_000);
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

const on = (index: number, line: string): Promise<string> => typeOnNode(cluster, line, index);

it('says how long each certificate lasts, by the files', async () => {
  await on(0, 'mv /etc/kubernetes/pki/etcd/peer.crt /tmp');
  const lines = (await on(0, 'kubeadm certs check-expiration')).split('\n');
  expect(lines.slice(2, 6)).toEqual([
    '',
    'CERTIFICATE                EXPIRES                  RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED',
    'admin.conf                 Dec 30, 2035 00:00 UTC   9y              ca                      no      ',
    'apiserver                  Dec 30, 2035 00:00 UTC   9y              ca                      no      ',
  ]);
  expect(lines.filter((line) => line.includes('!MISSING!')).map((line) => line.trim())).toEqual([
    '!MISSING! etcd-peer',
  ]);
  expect(lines.slice(-5)).toEqual([
    'CERTIFICATE AUTHORITY   EXPIRES                  RESIDUAL TIME   EXTERNALLY MANAGED',
    ...['ca', 'etcd-ca', 'front-proxy-ca'].map(
      (name) => `${name.padEnd(24)}Dec 30, 2035 00:00 UTC   9y              no      `,
    ),
    '',
  ]);
});

it.each([
  ['apiserver-kubelet-client', 'kube-apiserver-kubelet-client', 'kubernetes', '403'],
  ['front-proxy-client', 'front-proxy-client', 'front-proxy-ca', '401'],
])('issues %s to its own user, who is no administrator, also when it is renewed', async (name, user, issuer, code) => {
  const file = `/etc/kubernetes/pki/${name}`;
  const names = `openssl x509 -noout -subject -issuer -in ${file}.crt`;
  const expected = `subject=CN = ${user}\nissuer=CN = ${issuer}\n`;
  expect(await on(0, names)).toBe(expected);
  const identity = `--cert ${file}.crt --key ${file}.key`;
  expect(await on(0, `curl -sk -o /dev/null -w '%{http_code}' ${identity} https://localhost:6443/api/v1/secrets`)).toBe(
    code,
  );
  expect(await on(0, `kubeadm certs renew ${name} >/dev/null; ${names}`)).toBe(expected);
});

it('makes tokens for machines that join, with the whole command', async () => {
  expect(await on(0, 'kubeadm token create abcdef.0123456789abcdef --ttl 2h --print-join-command')).toMatch(
    /^kubeadm join 172\.18\.0\.2:6443 --token abcdef\.0123456789abcdef --discovery-token-ca-cert-hash sha256:[0-9a-f]{64} \n$/,
  );
  expect((await on(0, 'kubeadm token list')).split('\n')[1]).toMatch(
    /^abcdef\.0123456789abcdef {3}1h {8}2026-01-01T02:00:0\dZ {3}authentication,signing {3}<none> {8}system:bootstrappers:kubeadm:default-node-token$/,
  );
  expect(await on(0, 'kubeadm token delete abcdef; kubeadm token list')).toBe('bootstrap token "abcdef" deleted\n');
  expect(await on(1, 'kubeadm token list')).toContain('failed to load admin kubeconfig');
});
