import type { Sender } from '../../cluster/visitors.ts';
import type { PacketStep } from '../../contracts/inspection/packet-step.ts';
import { INTERNET, type SimCluster } from '../assembly/sim-cluster.ts';
import type { NetworkNamespace } from '../network/network.ts';

/** Of a large Service, only this many endpoints are tried. */
const MOST_ENDPOINTS = 20;
/** One way. An impatient client gives up after a second. */
const SLOW_LINK_MS = 500;

const isUnreliable = (step: PacketStep): boolean =>
  step.kind === 'wire' && (step.lossPercent > 0 || step.latencyMs >= SLOW_LINK_MS);

const arrives = (steps: readonly PacketStep[]): boolean =>
  steps.at(-1)?.kind === 'arrived' && !steps.some(isUnreliable);

/** Follows a connection's first packet to each endpoint that it could get, without sending it. */
export function wouldConnect(sim: SimCluster, from: Sender, address: string, port: number): boolean {
  const source = namespaceOf(sim, from);
  if (!source) return false;
  const stepsAt = (turn: number): PacketStep[] => sim.network.explain(source, address, port, 'tcp', turn);
  const endpoints = stepsAt(0).find((step) => step.kind === 'rule')?.endpoints.length ?? 0;
  const turns = Math.min(Math.max(1, endpoints), MOST_ENDPOINTS);
  return Array.from({ length: turns }, (_, turn) => stepsAt(turn)).every(arrives);
}

function namespaceOf({ network, presentNodes }: SimCluster, from: Sender): NetworkNamespace | undefined {
  if ('podIp' in from) return network.namespaceAt(from.podIp);
  const name = 'machine' in from ? from.machine : from.visitorOn;
  if (name !== INTERNET && !presentNodes.some(({ config }) => config.name === name)) return undefined;
  return 'machine' in from ? network.nodeNamespace(name) : network.clientOn(name);
}
