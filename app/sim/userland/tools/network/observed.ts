import { decode } from 'dns-packet';
import type { NameLookup } from '../../../../cluster/visitors.ts';
import type { ContainerWorld, Program } from '../../../linux/processes/process.ts';
import { Capture } from '../../../machinery/capture.ts';
import type { PodRequest } from '../../../machinery/pods/pod-request.ts';
import type { Connection } from '../../../machinery/streams.ts';
import { resolveName } from '../../../network/dns/resolver.ts';
import { isAddress, type NetworkNamespace, type Protocol } from '../../../network/network.ts';

const DNS_PORT = 53;
const HEAD_BYTES = 2_048;

/** The same client program. When the learner runs it in a Pod, what it sends is reported, for the traffic layer. */
export function observed(program: Program): Program {
  return async (process) => {
    const { world } = process;
    const { pod, machine } = world;
    if (!pod || !machine.controls || !world.isLearners?.(process)) return program(process);
    const { requests } = machine.controls;
    const run = Symbol();
    const observer = new RequestObserver(world, (seen) => requests.fire({ ...seen, client: pod, run }));
    process.world = { ...world, network: observer.network };
    try {
      return await program(process);
    } finally {
      process.world = world;
      observer.end();
    }
  };
}

type Seen = Omit<PodRequest, 'client'>;

/** Reads one program's packets as tcpdump would, and changes none. It reports at once, since a lost packet takes minutes to time out. */
class RequestObserver {
  readonly network: NetworkNamespace;
  readonly #world: ContainerWorld;
  readonly #report: (seen: Seen) => void;
  #seen: Seen = { host: '', connections: [], isOver: false };
  /** The program gave the name, so that the host is not one of the longer names from the search list. */
  #isNamed = false;
  /** The destination of traceroute, which also probes the machines on the way. */
  #traced: string | undefined;

  constructor(world: ContainerWorld, report: (seen: Seen) => void) {
    const { network } = world;
    this.#world = world;
    this.#report = report;
    this.network = {
      node: network.node,
      addresses: network.addresses,
      get sockets() {
        return network.sockets;
      },
      listen: (options, onConnection) => network.listen(options, onConnection),
      ping: (address, timeoutMs) => this.#ping(address, timeoutMs),
      hops: (address) => {
        this.#traced = address;
        return network.hops(address);
      },
      podRoutes: () => network.podRoutes(),
      resolve: (name) => this.#resolve(name),
      dial: (host, port, signal, protocol) => this.#dial(host, port, signal, protocol),
    };
  }

  end(): void {
    this.#update({ isOver: true });
  }

  #update(change: Partial<Seen>): void {
    this.#seen = { ...this.#seen, ...change };
    const { host, lookup, connections } = this.#seen;
    if (host !== '' && (lookup || connections.length > 0)) this.#report(this.#seen);
  }

  #resolve(name: string): Promise<string[]> {
    const { network, files, clock } = this.#world;
    if (name === 'localhost' || isAddress(name)) return network.resolve(name);
    this.#seen = { host: name, connections: [], isOver: false };
    this.#isNamed = true;
    const read = (path: string): string => (files.isFile(path) ? files.readText(path) : '');
    return resolveName(this.network, clock, { hosts: read('/etc/hosts'), resolvConf: read('/etc/resolv.conf') }, name);
  }

  #dial(host: string, port: number, signal?: AbortSignal, protocol: Protocol = 'tcp'): Promise<Connection> {
    if (!isAddress(host) && host !== 'localhost')
      return this.#resolve(host).then(([address]) =>
        address && isAddress(address)
          ? this.#dial(address, port, signal, protocol)
          : this.#world.network.dial(host, port, signal, protocol),
      );
    if (host === 'localhost' || host.startsWith('127.')) return this.#world.network.dial(host, port, signal, protocol);
    if (protocol === 'tcp') return this.#connect(host, port, signal);
    return port === DNS_PORT ? this.#askDns(host) : this.#world.network.dial(host, port, signal, protocol);
  }

  #ping(address: string, timeoutMs: number): Promise<number> {
    const { network } = this.#world;
    if (this.#traced && this.#traced !== address) return network.ping(address, timeoutMs);
    const host = this.#isNamed ? this.#seen.host : address;
    const capture: Capture = new Capture(() =>
      this.#update({ host, port: 0, isEcho: true, connections: capture.attempts }),
    );
    return network.ping(address, timeoutMs, capture);
  }

  async #connect(address: string, port: number, signal: AbortSignal | undefined): Promise<Connection> {
    const host = this.#isNamed ? this.#seen.host : address;
    this.#seen = { host, port, lookup: this.#seen.lookup, connections: [], isOver: false };
    const capture: Capture = new Capture(() => this.#update({ connections: capture.attempts }));
    const connection = await this.#world.network.dial(address, port, signal, 'tcp', capture);
    connection.output.peek((chunk) => {
      const head = headOf(chunk);
      const path = /^[A-Z]+ (\/\S*) HTTP\//.exec(head)?.[1];
      if (path) this.#update({ http: { path, host: /^host: *([^:\s]+)/im.exec(head)?.[1] ?? host } });
    });
    connection.input.peek((chunk) => {
      const code = /^HTTP\/\S+ (\d{3})/.exec(headOf(chunk))?.[1];
      if (code) this.#update({ code: Number(code) });
    });
    return connection;
  }

  /** Of the several questions that one lookup takes, the first with an answer counts. */
  async #askDns(server: string): Promise<Connection> {
    const capture = new Capture();
    const connection = await this.#world.network.dial(server, DNS_PORT, undefined, 'udp', capture);
    const lookup: NameLookup = { connection: capture.attempts[0]! };
    connection.output.peek((chunk) => {
      const name = messageOf(chunk)?.questions?.[0]?.name;
      if (name && !this.#seen.lookup?.code) this.#update({ host: this.#seen.host || name, lookup });
    });
    connection.input.peek((chunk) => {
      const { rcode: code, questions = [], answers = [] } = messageOf(chunk) ?? {};
      // Of refusals the first counts: it is about the name in the Pod's own namespace.
      if (!code || this.#seen.lookup?.answer || (this.#seen.lookup?.code && answers.length === 0)) return;
      const record = answers.find(({ type }) => type === 'A') ?? answers[0];
      const answer = record && ('data' in record && typeof record.data === 'string' ? record.data : record.type);
      const host = answer && !this.#isNamed ? questions[0]?.name : undefined;
      this.#update({ host: host ?? this.#seen.host, lookup: { ...lookup, code, answer } });
    });
    return connection;
  }
}

const headOf = (chunk: Uint8Array): string => new TextDecoder().decode(chunk.subarray(0, HEAD_BYTES));

/** Undefined for bytes that are no DNS message, which `nc -u` can send. */
function messageOf(chunk: Uint8Array): (ReturnType<typeof decode> & { rcode?: string }) | undefined {
  try {
    return decode(Buffer.from(chunk));
  } catch {
    return undefined;
  }
}
