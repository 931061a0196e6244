import { createHash } from 'node:crypto';
import { rfc3339Micro } from '../../base/clock/index.ts';
import type { Lease, Stored } from '../../contracts/k8s/index.ts';
import { ControlLoop } from '../client/control-loop.ts';
import { leases } from '../client/resource-types.ts';
import { unlessNotFound } from '../machinery/status.ts';
import { IDENTITY_LABEL } from '../machinery/storage-versions.ts';
import type { ApiServerLoop } from './context.ts';

const RENEW_MS = 10_000;
const LEASE_SECONDS = 3_600;

/** `apiserver-wlv32tlttr4jl3gtroqexyxapa`: the same on the same machine. models apiserver/pkg/server: NewConfig */
export function apiServerId(host: string): string {
  const hash = createHash('sha256');
  for (const text of [host, 'kube-apiserver'])
    hash.update(Uint8Array.of(text.length >> 8, text.length & 255)).update(text);
  // Base 32 of the first 128 bits: 26 digits, the last one filled up with zeros.
  const digits = (BigInt(`0x${hash.digest('hex').slice(0, 32)}`) << 2n).toString(32).padStart(26, '0');
  return `apiserver-${digits.replace(/./g, (digit) => 'abcdefghijklmnopqrstuvwxyz234567'[parseInt(digit, 32)]!)}`;
}

/** Says by a Lease that this server is there. Each start is a new holder. models pkg/controlplane/apiserver: start-kube-apiserver-identity-lease-controller */
export const identityLease: ApiServerLoop = {
  name: 'identity-lease',
  isPerServer: true,
  start({ client, clock, ids, host, address }) {
    const name = apiServerId(host);
    const holderIdentity = `${name}_${ids.uuid()}`;
    const marks = {
      labels: { [IDENTITY_LABEL]: 'kube-apiserver', 'kubernetes.io/hostname': host },
      annotations: { 'kubernetes.io/peer-advertise-address': `${address.ip}:${address.port}` },
    };
    let written: Stored<Lease> | undefined;
    const loop = new ControlLoop(
      'identity-lease',
      clock,
      {
        async reconcile() {
          const known = written ?? (await client.get(leases, 'kube-system', name).catch(unlessNotFound));
          // After a write that fails it is read again.
          written = undefined;
          const spec = { holderIdentity, leaseDurationSeconds: LEASE_SECONDS, renewTime: rfc3339Micro(clock.now()) };
          written = await (known
            ? client.update(leases, { ...known, spec }, [])
            : client.create(leases, 'kube-system', { metadata: { name, ...marks }, spec }, []));
          return { requeueAfterMs: RENEW_MS };
        },
      },
      1,
      { firstMs: 200, lastMs: 7_000 },
    );
    loop.queue.add(name);
    return loop;
  },
};
