import type { Cause } from '../../contracts/trace/index.ts';
import { ControlLoop } from '../client/control-loop.ts';
import { Informer } from '../client/informer.ts';
import { endpoints, endpointSlices, services } from '../client/resource-types.ts';
import { kubernetesService } from '../machinery/network/kubernetes-service.ts';
import { deepEqual } from '../machinery/objects.ts';
import { isAlreadyExists } from '../machinery/status.ts';
import type { ApiServerLoop } from './context.ts';

const NAMESPACE = 'default';
const NAME = 'kubernetes';
const ROUND_MS = 10_000;
/** `field` lists the servers. */
const PARTS = [
  { type: services, name: 'service', field: undefined },
  { type: endpoints, name: 'endpoints', field: 'subsets' },
  { type: endpointSlices, name: 'slice', field: 'endpoints' },
] as const;

/**
 * The Service `kubernetes` and what it leads to come back when somebody deleted them (`kubectl delete service --all` does),
 * at the next of the rounds that a real API server makes every ten seconds. Several servers also list each other there.
 *
 * models pkg/controlplane/controller/kubernetesservice: Run, CreateOrUpdateMasterServiceIfNeeded
 */
export const kubernetesServiceLoop: ApiServerLoop = {
  name: 'kubernetes-service',
  isPerServer: true,
  start({ clock, client, life, address, endpointLease }) {
    const startedAt = clock.now();
    const nextRound = (_: unknown, cause: Cause): void =>
      loop.queue.addAfter(NAME, ROUND_MS - ((clock.now() - startedAt) % ROUND_MS), cause);
    const parts = PARTS.map((part) => {
      const there = life.add(
        new Informer<object>(client, clock, part.type, {
          namespace: NAMESPACE,
          fieldSelector: `metadata.name=${NAME}`,
        }),
      );
      there.handle({ onDelete: nextRound });
      return { ...part, there };
    });
    const loop = new ControlLoop('kubernetes-service', clock, {
      async reconcile(_, cause) {
        if (endpointLease) nextRound(NAME, []);
        const servers = endpointLease ? endpointLease.renew() : [address.ip];
        if (!servers) return;
        const wanted = kubernetesService(address, servers);
        for (const { type, name, field, there } of parts) {
          const stored = there.get(`${NAMESPACE}/${NAME}`);
          const listed: unknown = field && Reflect.get(wanted[name], field);
          if (!stored)
            await client.create<object>(type, NAMESPACE, wanted[name], cause).catch((error: unknown) => {
              if (!isAlreadyExists(error)) throw error;
            });
          else if (field && !deepEqual(Reflect.get(stored, field), listed))
            await client.update<object>(type, { ...stored, [field]: listed }, cause);
        }
      },
    });
    for (const { there } of parts) there.start();
    if (endpointLease) parts.at(-1)!.there.whenSynced(() => loop.queue.add(NAME));
    return loop;
  },
};
