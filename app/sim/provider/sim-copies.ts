import { VirtualClock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import { DisposableStore, Emitter } from '../../base/lifecycle/index.ts';
import type { ClusterCopy, CopiesCapability } from '../../cluster/copies.ts';
import type { NodeHistory, RuleEvent } from '../../cluster/node-history.ts';
import { Entrance } from '../apiserver/http/entrance.ts';
import { OUTBOUND_KEY, type OutboundRecord } from '../apiserver/outbound/outbound-gate.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { Image } from '../durability/image.ts';
import { Timeline } from '../durability/timeline.ts';
import type { ServiceRule } from '../network/service-rules.ts';
import type { SimProvider, SimProviderOptions } from './sim-provider.ts';

/** Far from the seeds of other clusters, so that a copy does not draw the original's names and UIDs again. */
const SEED = 1_900_000_043;

type CreateProvider = (options: SimProviderOptions) => SimProvider;

export function simCopies(original: SimProvider, create: CreateProvider): CopiesCapability {
  return {
    capture() {
      const { sim, controls } = original;
      if (controls.isHolding)
        throw new OrreryError('containers-held', 'The containers of this cluster are held, so no app runs.', {
          remedy: 'Release them first.',
        });
      sim.save();
      // Neither the length of the history nor the fraction of a second may decide a result.
      const image = { ...sim.timeline.imageAt(), seq: 1, at: Math.ceil(sim.clock.now() / 1_000) * 1_000 };
      return () => openCopy(image, create);
    },
  };
}

async function openCopy(image: Image, create: CreateProvider): Promise<ClusterCopy> {
  const life = new DisposableStore();
  const timeline = new Timeline({ startAt: image.at, past: { base: image, entries: [] }, remembered: 100 });
  timeline.put(OUTBOUND_KEY, { imported: [], allowed: [] } satisfies OutboundRecord);
  const cluster = create({
    copy: timeline,
    kubeconfigPath: '',
    workers: 0,
    seed: SEED,
    // No real time passes for a copy.
    clock: life.add(new VirtualClock({ start: image.at, paused: true })),
    listen: (sim) => sim.listenAt(Entrance.withoutPort()),
  });
  const close = async (): Promise<void> => {
    await cluster[Symbol.asyncDispose]();
    life.dispose();
  };
  try {
    await cluster.start({ report() {} }, new AbortController().signal);
  } catch (error) {
    await close();
    throw error;
  }
  const { sim } = cluster;
  takeEndpointsInTurn(sim);
  return {
    cluster,
    ...observeNetwork(sim, life),
    powerOff: (node) => sim.nodes.find(({ config }) => config.name === node)?.setPower(false),
    history: {
      containerEvents: (podUid) => cluster.controls.containerEvents.get(podUid) ?? [],
      ruleEvents: recordRules(sim, life),
    },
    logOf: (podUid, container, previous) =>
      sim.nodes.flatMap(({ engine }) => engine.logTailsOf(podUid, container)).at(previous ? -2 : -1) ?? '',
    blockedCalls: () => sim.apiServer.outbound.list().map(({ address }) => address),
    [Symbol.asyncDispose]: close,
  };
}

function takeEndpointsInTurn({ nodes, network }: SimCluster): void {
  const turns = new Map<string, number>();
  const pick = ({ service, endpoints }: ServiceRule): number => {
    const turn = turns.get(service) ?? 0;
    turns.set(service, turn + 1);
    return turn % endpoints.length;
  };
  for (const { config } of nodes) network.rulesOf(config.name).pick = pick;
}

function observeNetwork(sim: SimCluster, life: DisposableStore): Pick<ClusterCopy, 'onDidChangePaths' | 'serversOf'> {
  const changes = life.add(new Emitter<void>());
  const servers = new Map<string, Set<string>>();
  sim.network.observer = {
    connected: (client, server) => servers.set(client, (servers.get(client) ?? new Set<string>()).add(server)),
    portClosed: () => changes.fire(),
  };
  for (const { kubeProxy } of sim.nodes) life.add(kubeProxy.onDidWrite(() => changes.fire()));
  return { onDidChangePaths: changes.event, serversOf: (address) => [...(servers.get(address) ?? [])] };
}

function recordRules({ nodes, network, clock }: SimCluster, life: DisposableStore): NodeHistory['ruleEvents'] {
  const events = new Map<string, readonly RuleEvent[]>();
  const eventsOf = (address: string): readonly RuleEvent[] => events.get(address) ?? [];
  for (const { kubeProxy, config } of nodes) {
    const node = config.name;
    const routed = (): Set<string> =>
      new Set(network.rulesOf(node).rules.flatMap(({ endpoints }) => endpoints.map(({ address }) => address)));
    let before = routed();
    const compare = (): void => {
      const after = routed();
      const changed = [...before, ...after].filter((address) => before.has(address) !== after.has(address));
      for (const address of changed)
        events.set(address, [...eventsOf(address), { at: clock.now(), node, isRouted: after.has(address) }]);
      before = after;
    };
    life.add(kubeProxy.onDidWrite(compare));
  }
  return eventsOf;
}
