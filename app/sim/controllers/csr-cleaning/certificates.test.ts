// Approving, signing and cleaning, one after the other.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { CertificateSigningRequest, Stored } from '../../../contracts/k8s/index.ts';
import { ApiClient } from '../../client/api-client.ts';
import { certificateSigningRequests } from '../../client/resource-types.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 60_000 });

const HOUR = 3_600_000;
let cluster: SimCluster;
let admin: ApiClient;
let request: string;

beforeEach(async () => {
  cluster = await SimCluster.create({ workers: 0, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true });
  admin = as('kubernetes-admin', 'system:masters');
  await cluster.clock.advance(1_000);
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const made = await x509.Pkcs10CertificateRequestGenerator.create(
    { name: 'CN=system:node:worker-9,O=system:nodes', keys, signingAlgorithm: algorithm },
    crypto,
  );
  request = Buffer.from(made.toString('pem')).toString('base64');
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

const as = (name: string, group: string): ApiClient =>
  new ApiClient(
    cluster.apiServer.transport({
      part: 'you',
      user: { name, groups: [group, 'system:authenticated'] },
      userAgent: 'kubectl/v1.35.2',
    }),
  );
const ask = (client: ApiClient, name: string, expirationSeconds?: number): Promise<unknown> =>
  client.create(
    certificateSigningRequests,
    undefined,
    {
      metadata: { name },
      spec: {
        request,
        signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
        usages: ['digital signature', 'client auth'],
        ...(expirationSeconds ? { expirationSeconds } : {}),
      },
    },
    [],
  );
const find = async (name: string): Promise<Stored<CertificateSigningRequest> | undefined> =>
  admin.get(certificateSigningRequests, undefined, name).catch(() => undefined);

it('approves who may, signs for as long as was asked, and clears away what is over', async () => {
  await ask(admin, 'short', 1_200);
  await ask(admin, 'long');
  await cluster.clock.advance(2_000);
  const [short, long] = [(await find('short'))!, (await find('long'))!];
  // As on kind 1.34: nobody owns the spec, and later updates add no manager to an object that has none.
  expect(short.metadata.managedFields).toBeUndefined();
  expect(short.status!.conditions).toMatchObject([
    {
      type: 'Approved',
      status: 'True',
      reason: 'AutoApproved',
      message: 'Auto approving kubelet client certificate after SubjectAccessReview.',
    },
  ]);
  const lifetime = ({ status }: Stored<CertificateSigningRequest>): number => {
    const { notBefore, notAfter } = new x509.X509Certificate(Buffer.from(status!.certificate!, 'base64').toString());
    return (notAfter.getTime() - notBefore.getTime()) / 60_000;
  };
  // Both begin five minutes early; only a long one ends early, too.
  expect([lifetime(short), lifetime(long)]).toEqual([25, 365 * 24 * 60]);
  for (const part of ['kubelet/control-plane', 'kube-scheduler']) cluster.component(part)!.stop();
  await cluster.clock.advance(HOUR);
  expect([await find('short'), await find('long')]).toEqual([undefined, expect.anything()]);
});
