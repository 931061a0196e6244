import type { ContainerWorld as World, Process } from '../linux/processes/process.ts';
import type { Capture } from '../machinery/capture.ts';
import { call, type HttpCall, type HttpExchange } from '../machinery/network/http-client.ts';
import { IdleConnections } from '../machinery/network/idle-connections.ts';
import type { Connection } from '../machinery/streams.ts';
import type { Directive } from './nginx-config.ts';

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** `30`, `30s`, `500ms`. A minute is the default of each timeout that is simulated. */
export function durationMs(text = ''): number {
  const [, number = '60', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text) ?? [];
  return Number(number) * UNIT_MS[unit]!;
}

export class UpstreamTimeout extends Error {
  /** The connection was made, and the response is late. */
  readonly wasSent: boolean;

  constructor(wasSent: boolean) {
    super('upstream timed out');
    this.wasSent = wasSent;
  }
}

interface Kept {
  readonly connection: Connection;
  readonly requests: number;
  readonly expiresAt: number;
}

interface Peer {
  readonly address: string;
  readonly port: number;
  readonly capture: Capture | undefined;
  readonly connectMs: number;
  readonly readMs: number;
}

/** Servers behind one name, asked in turn. All workers share its connections. models ngx_http_upstream_keepalive_module */
export class Upstream {
  readonly servers: readonly Directive[];
  readonly #idle: IdleConnections<Kept>;
  readonly #maxRequests: number;
  readonly #idleMs: number;
  #turn = 0;

  constructor(block: readonly Directive[]) {
    const valueOf = (wanted: string): string | undefined => block.find(({ name }) => name === wanted)?.args[0];
    this.servers = block.filter(({ name }) => name === 'server');
    this.#idle = new IdleConnections(Number(valueOf('keepalive')) || 0);
    this.#maxRequests = Number(valueOf('keepalive_requests') ?? 1_000);
    this.#idleMs = durationMs(valueOf('keepalive_timeout'));
  }

  /** All servers, such as `back:8080`, beginning with the one whose turn it is. Undefined if it has none. */
  inTurn(): string[] | undefined {
    if (this.servers.length === 0) return undefined;
    const names = this.servers.map(({ args }) => args[0] ?? '');
    const first = this.#turn++ % names.length;
    return [...names.slice(first), ...names.slice(0, first)];
  }

  async send({ world }: Process, peer: Peer, request: HttpCall): Promise<HttpExchange> {
    const origin = `${peer.address}:${peer.port}`;
    let kept = this.#idle.take(origin);
    while (kept && kept.expiresAt <= world.clock.now()) {
      kept.connection.close();
      kept = this.#idle.take(origin);
    }
    const connection = kept?.connection ?? (await connect(world, peer));
    const requests = (kept?.requests ?? 0) + 1;
    const answer = await callWithin(world, peer.readMs, connection, {
      ...request,
      keepsOpen: requests < this.#maxRequests,
    });
    this.#idle.keep(origin, { connection, requests, expiresAt: world.clock.now() + this.#idleMs });
    return answer;
  }
}

async function connect({ clock, network }: World, { address, port, capture, connectMs }: Peer): Promise<Connection> {
  const abort = new AbortController();
  const timer = clock.scheduleInFlight(connectMs, () => abort.abort(new UpstreamTimeout(false)));
  return network.dial(address, port, abort.signal, 'tcp', capture).finally(() => timer.dispose());
}

/** The time limit ends with the response's first bytes. */
function callWithin(
  { clock }: World,
  limitMs: number,
  connection: Connection,
  request: HttpCall,
): Promise<HttpExchange> {
  return new Promise((resolve, reject) => {
    const timer = clock.scheduleInFlight(limitMs, () => {
      reject(new UpstreamTimeout(true));
      connection.close();
    });
    connection.input.peek(() => timer.dispose());
    void call(connection, request)
      .then(resolve, reject)
      .finally(() => timer.dispose());
  });
}

/** The one use of proxy_set_header that is simulated. */
const setsConnectionHeader = ({ name, args }: Directive): boolean =>
  name === 'proxy_set_header' &&
  args[0]?.toLowerCase() === 'connection' &&
  /^(|close|keep-alive)$/i.test(args[1] ?? '');

/** nginx asks its backend to close unless it is told otherwise. @param levels the location's directives, then the server's */
export function connectionHeader(...levels: readonly (readonly Directive[])[]): string {
  const nearest = (wanted: string): readonly Directive[] =>
    levels.map((level) => level.filter(({ name }) => name === wanted)).find(({ length }) => length > 0) ?? [];
  const value = nearest('proxy_set_header').findLast(setsConnectionHeader)?.args[1] ?? 'close';
  return value || (nearest('proxy_http_version').at(-1)?.args[0] === '1.1' ? 'keep-alive' : 'close');
}
