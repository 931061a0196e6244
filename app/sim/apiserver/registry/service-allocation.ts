import type { Random } from '../../../base/clock/index.ts';
import type { IPAddress, Service, ServiceCIDR, ServiceSpec } from '../../../contracts/k8s/index.ts';
import { newInternalError, newInvalid } from '../../machinery/errors.ts';
import {
  addressAt,
  DEFAULT_NETWORK,
  isInUse,
  isWithin,
  networksOf,
  staticBand,
} from '../../machinery/network/service-networks.ts';
import { familiesOf, needsHealthCheck } from '../../machinery/network/services.ts';
import type { IPNetwork } from '../../machinery/network/ip-addresses.ts';
import type { ResourceDefinition } from '../../resources/definition.ts';
import { allocationFindings } from '../../resources/core/service/addresses.ts';
import type { ObjectReader, RequestContext } from '../interfaces.ts';
import type { Json } from './registry.ts';
import type { Log } from '../../machinery/logging/log.ts';

const RANDOM_ATTEMPTS = 64;

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

export const DEFAULT_NODE_PORTS: PortRange = { first: 30_000, last: 32_767 };

/**
 * Cluster IPs and node ports. models pkg/registry/core/service: Allocators. What is taken is read from the Services
 * themselves, so that there is nothing to repair.
 */
export class ServiceAllocation {
  readonly #reader: ObjectReader;
  readonly #random: Random;
  readonly #nodePorts: () => PortRange;
  readonly #log: Log;

  constructor(reader: ObjectReader, random: Random, nodePorts: () => PortRange, log: Log) {
    this.#log = log;
    this.#nodePorts = nodePorts;
    this.#reader = reader;
    this.#random = random;
  }

  allocate(definition: ResourceDefinition, next: Json, previous: Json | undefined, context: RequestContext): void {
    if (definition.storage !== 'services/specs' || context.info.subresource === 'status') return;
    const service = next as Service;
    const spec = (service.spec ??= {});
    if (spec.type === 'ExternalName') return;
    const old = (previous as Service | undefined)?.spec;
    const findings = allocationFindings(spec, old);
    if (findings.length > 0) throw newInvalid({ group: '', kind: 'Service' }, service.metadata?.name ?? '', findings);
    const held = old?.type === 'ExternalName' ? undefined : old?.clusterIP;
    const { policy, families } = familiesOf(spec, old);
    spec.ipFamilyPolicy = policy;
    spec.ipFamilies = families;
    spec.clusterIP ??= spec.clusterIPs?.[0] ?? held;
    if (!spec.clusterIP) spec.clusterIP = context.dryRun ? '10.96.0.0' : this.#freeAddress();
    else if (spec.clusterIP !== 'None' && !held) this.#claimAddress(service, spec.clusterIP);
    spec.clusterIPs = [spec.clusterIP];
    this.#allocatePorts(service, old);
    if (held || context.dryRun || spec.clusterIP === 'None') return;
    const { namespace, name } = service.metadata ?? {};
    this.#log.info('alloc.go:328', 'allocated clusterIPs', {
      service: `${namespace}/${name}`,
      clusterIPs: { IPv4: spec.clusterIP },
    });
  }

  #services(): readonly Service[] {
    return this.#reader.list<Service>('services/specs');
  }

  /** The networks that give out addresses: the default one first. */
  #networks(): IPNetwork[] {
    const usable = this.#reader.list<ServiceCIDR>('servicecidrs').filter(isInUse);
    return [...usable]
      .sort((a, b) => Number(b.metadata?.name === DEFAULT_NETWORK) - Number(a.metadata?.name === DEFAULT_NETWORK))
      .flatMap(networksOf)
      .filter(({ family }) => family === 4);
  }

  /** A random one outside the part that is left for those who choose; then any. models ipallocator: AllocateNext */
  #freeAddress(): string {
    const taken = new Set(this.#services().map((service) => service.spec?.clusterIP));
    const isFree = (address: string): boolean =>
      !taken.has(address) && !this.#reader.get<IPAddress>('ipaddresses', undefined, address);
    for (const network of this.#networks()) {
      const size = 2 ** (32 - network.bits);
      const band = staticBand(size);
      for (let attempt = 0; attempt < RANDOM_ATTEMPTS && size > band + 1; attempt++) {
        const address = addressAt(network, band + this.#random.int(size - band - 1));
        if (isFree(address) && address !== addressAt(network, 0)) return address;
      }
      for (const offset of [...range(band, size - 1), ...range(1, band)])
        if (offset > 0 && isFree(addressAt(network, offset))) return addressAt(network, offset);
    }
    throw newInternalError('failed to allocate a serviceIP: range is full');
  }

  #claimAddress(service: Service, address: string): void {
    const refuse = (detail: string): never => {
      throw newInvalid({ group: '', kind: 'Service' }, service.metadata?.name ?? '', [
        { type: 'Invalid', field: 'spec.clusterIPs', value: [address], detail },
      ]);
    };
    if (!this.#networks().some((network) => isWithin(network, address)))
      refuse(`failed to allocate IP ${address}: the provided network does not match the current range`);
    const held = this.#reader.get<IPAddress>('ipaddresses', undefined, address)?.spec?.parentRef;
    const isOwn =
      held?.resource === 'services' &&
      held.namespace === service.metadata?.namespace &&
      held.name === service.metadata?.name;
    if ((held && !isOwn) || this.#services().some((other) => other.spec?.clusterIP === address))
      refuse(`failed to allocate IP ${address}: provided IP is already allocated`);
  }

  /** Ports that are named are taken though none are to be given out. models updateNodePorts, allocHealthCheckNodePort */
  #allocatePorts(service: Service, old: ServiceSpec | undefined): void {
    const spec = service.spec!;
    if (spec.type !== 'NodePort' && spec.type !== 'LoadBalancer') return;
    const own = new Set([...(old?.ports ?? []).map((port) => port.nodePort), old?.healthCheckNodePort]);
    const taken = new Set(
      this.#services()
        .filter((other) => other.metadata?.uid !== service.metadata?.uid)
        .flatMap(({ spec: theirs }) => [
          ...(theirs?.ports ?? []).map((port) => port.nodePort),
          theirs?.healthCheckNodePort,
        ]),
    );
    for (const [index, port] of (spec.ports ?? []).entries()) {
      // One port number in two protocols is one node port.
      port.nodePort ??= old
        ? undefined
        : spec.ports!.find((other) => other.port === port.port && other.nodePort)?.nodePort;
      if (port.nodePort === undefined) {
        if (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts === false) continue;
        port.nodePort = this.#freePort(taken);
      } else if (!own.has(port.nodePort)) this.#claimPort(service, index, port.nodePort, taken);
      own.add(port.nodePort);
      taken.add(port.nodePort);
    }
    if (needsHealthCheck(spec)) spec.healthCheckNodePort ??= this.#freePort(taken);
  }

  #freePort(taken: ReadonlySet<number | undefined>): number {
    const { first, last } = this.#nodePorts();
    const size = last - first + 1;
    // The lowest ports go last, because people choose them by hand. models portallocator: calculateRangeOffset
    const band = size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 32)), 128);
    for (let attempt = 0; attempt < RANDOM_ATTEMPTS; attempt++) {
      const port = first + band + this.#random.int(size - band);
      if (!taken.has(port)) return port;
    }
    for (let port = last; port >= first; port--) if (!taken.has(port)) return port;
    throw newInternalError('failed to allocate a nodePort: range is full');
  }

  #claimPort(service: Service, index: number, port: number, taken: ReadonlySet<number | undefined>): void {
    const { first, last } = this.#nodePorts();
    const problem =
      port < first || port > last
        ? `provided port is not in the valid range. The range of valid ports is ${first}-${last}`
        : taken.has(port)
          ? 'provided port is already allocated'
          : undefined;
    if (problem)
      throw newInvalid({ group: '', kind: 'Service' }, service.metadata?.name ?? '', [
        { type: 'Invalid', field: `spec.ports[${index}].nodePort`, value: port, detail: problem },
      ]);
  }
}

function* range(from: number, to: number): Generator<number> {
  for (let number = from; number < to; number++) yield number;
}
