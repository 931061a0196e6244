import type { Connection } from '../../machinery/streams.ts';
import { DialError } from '../../network/network.ts';
import { isDataCommand, type Write } from './keyspace.ts';
import { encode, isError, RespReader, toBytes } from './protocol.ts';
import type { Peer, RedisServer } from './server.ts';
import { restoreSnapshot, snapshotOf } from './snapshot.ts';

/** models redis.conf: repl-timeout */
const REPL_TIMEOUT_MS = 60_000;

const RETRY_MS = 1_000;

/** Whose data a server copies. */
export interface Leader {
  readonly host: string;
  readonly port: number;
}

/**
 * One leader, any number of followers: each gets a snapshot when it comes, and every write from then on. models src/replication.c
 *
 * ```
 *   follower ── PSYNC ? -1 ──▶ leader
 *            ◀── FULLRESYNC snapshot ──
 *            ◀── SELECT 0, SET a 1, … ── as they happen
 * ```
 */
export class Replication {
  readonly #server: RedisServer;
  readonly followers = new Map<Peer, string>();
  leader: Leader | undefined;
  isLinked = false;
  offset = 0;
  #link: Connection | undefined;
  #selected = -1;

  constructor(server: RedisServer) {
    this.#server = server;
  }

  /** Obeys the setting `replicaof`. Without a leader, the server goes on by itself with what it has. */
  follow(): void {
    const [host, port] = this.#server.configuration.get('replicaof').split(' ');
    const leader = host ? { host, port: Number(port) } : undefined;
    this.leader = leader;
    this.isLinked = false;
    this.#link?.close();
    if (leader) void this.#copy(leader).catch(() => {});
  }

  /** A follower has come. */
  admit(peer: Peer, address: string): void {
    this.#server.log(`Replica ${address}:6379 asks for synchronization`);
    this.#selected = -1;
    peer.tell(['FULLRESYNC', snapshotOf(this.#server.keyspace.databases)]);
    this.followers.set(peer, address);
    this.#server.log(`Synchronization with replica ${address}:6379 succeeded`);
  }

  /** Hands a write on. */
  forward([database, words]: Write): void {
    // Without followers there is nothing to count.
    if (this.followers.size === 0) return;
    this.offset += encode([...words]).length;
    for (const peer of this.followers.keys()) {
      if (this.#selected !== database) peer.tell(['SELECT', String(database)]);
      peer.tell([...words]);
    }
    this.#selected = database;
  }

  /** Comes back to the leader for as long as it is one. */
  async #copy(leader: Leader): Promise<void> {
    const { process, configuration } = this.#server;
    while (this.leader === leader && !process.ended) {
      this.#server.log(`Connecting to MASTER ${leader.host}:${leader.port}`, '*', 'S');
      try {
        const connection = (this.#link = await process.world.network.dial(leader.host, leader.port));
        connection.giveUpAfter?.(REPL_TIMEOUT_MS);
        this.#server.log('MASTER <-> REPLICA sync started', '*', 'S');
        if (configuration.get('masterauth') !== '')
          connection.output.write(toBytes(encode(['AUTH', configuration.get('masterauth')])));
        connection.output.write(toBytes(encode(['PSYNC', '?', '-1'])));
        await this.#receive(leader, new RespReader(connection.input));
        connection.close();
        this.#server.log('Connection with master lost.', '#', 'S');
      } catch (error) {
        if (!(error instanceof DialError)) throw error;
        this.#server.log(
          error.code === 'ENOTFOUND'
            ? 'Unable to connect to MASTER: Success'
            : `Error condition on socket for SYNC: ${error.message}`,
          '#',
          'S',
        );
      }
      if (this.leader === leader) this.isLinked = false;
      await process.sleep(RETRY_MS);
    }
  }

  async #receive(leader: Leader, reader: RespReader): Promise<void> {
    const server = this.#server;
    let selected = 0;
    for (;;) {
      const reply = await reader.reply().catch(() => undefined);
      if (reply === undefined || this.leader !== leader || server.process.ended) return;
      if (isError(reply)) return server.log(`MASTER aborted replication with an error: ${reply.error}`, '#', 'S');
      if (!Array.isArray(reply)) continue;
      const words = reply as string[];
      const [name = '', argument = ''] = words;
      if (name === 'FULLRESYNC') this.#replaceData(argument);
      else if (name === 'SELECT') selected = Number(argument);
      else if (isDataCommand(name.toLowerCase()) && server.keyspace.databases[selected]) {
        server.keyspace.replay([selected, words]);
        server.record([[selected, words]]);
      }
    }
  }

  #replaceData(snapshot: string): void {
    const server = this.#server;
    this.isLinked = restoreSnapshot(server.keyspace.databases, snapshot);
    if (!this.isLinked) return server.log('Failed trying to load the MASTER synchronization DB from socket', '#', 'S');
    server.rewriteLog();
    server.remember();
    server.snapshotFile.plan();
    // Its own replicas come again, for the new data.
    for (const peer of this.followers.keys()) peer.close();
    server.log('MASTER <-> REPLICA sync: Finished with success', '*', 'S');
  }

  /** `INFO replication` */
  facts(): Readonly<Record<string, string | number>> {
    const common = {
      master_failover_state: 'no-failover',
      master_repl_offset: this.offset,
      second_repl_offset: -1,
      repl_backlog_active: Number(this.followers.size > 0),
      repl_backlog_size: 1_048_576,
    };
    const followers = Object.fromEntries(
      [...this.followers.values()].map((address, index) => [
        `slave${index}`,
        `ip=${address},port=6379,state=online,offset=${this.offset},lag=0`,
      ]),
    );
    if (!this.leader) return { role: 'master', connected_slaves: this.followers.size, ...followers, ...common };
    return {
      role: 'slave',
      master_host: this.leader.host,
      master_port: this.leader.port,
      master_link_status: this.isLinked ? 'up' : 'down',
      master_last_io_seconds_ago: this.isLinked ? 1 : -1,
      master_sync_in_progress: 0,
      slave_read_repl_offset: this.offset,
      slave_repl_offset: this.offset,
      slave_priority: 100,
      slave_read_only: Number(this.#server.configuration.get('replica-read-only') === 'yes'),
      replica_announced: 1,
      connected_slaves: this.followers.size,
      ...followers,
      ...common,
    };
  }
}
