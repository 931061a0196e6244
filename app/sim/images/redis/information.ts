import { KERNEL } from '../../machinery/nodes/kernel.ts';
import { notSimulated } from './errors.ts';
import type { RedisServer } from './server.ts';

/** models src/util.c: bytesToHuman */
function size(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return power === 0 ? `${bytes}B` : `${(bytes / 2 ** (10 * power)).toFixed(2)}${' KMG'[power]}`;
}

type Facts = Readonly<Record<string, string | number>>;

/** `INFO [section …]`. models src/server.c: genRedisInfoString */
export function information(server: RedisServer, sections: readonly string[]): string {
  const { process, configuration, keyspace, snapshotFile, statistics } = server;
  const now = process.world.clock.now();
  const seconds = Math.floor((now - server.startedAt) / 1000);
  const used = keyspace.usedBytes;
  const most = Number(configuration.get('maxmemory'));
  const all: Readonly<Record<string, () => Facts>> = {
    Server: () => ({
      redis_version: server.version,
      redis_git_sha1: '00000000',
      redis_git_dirty: 0,
      redis_mode: 'standalone',
      os: `Linux ${KERNEL} x86_64`,
      arch_bits: 64,
      process_id: process.pid,
      tcp_port: configuration.get('port'),
      uptime_in_seconds: seconds,
      uptime_in_days: Math.floor(seconds / 86_400),
      config_file: configuration.file,
    }),
    Clients: () => ({
      connected_clients: server.sessions.size,
      maxclients: configuration.get('maxclients'),
      blocked_clients: server.blocked.size,
    }),
    Memory: () => ({
      used_memory: used,
      used_memory_human: size(used),
      maxmemory: most,
      maxmemory_human: size(most),
      maxmemory_policy: configuration.get('maxmemory-policy'),
    }),
    Persistence: () => ({
      loading: 0,
      rdb_changes_since_last_save: snapshotFile.unsavedChanges,
      rdb_bgsave_in_progress: 0,
      rdb_last_save_time: Math.floor(snapshotFile.last.at / 1000),
      rdb_last_bgsave_status: snapshotFile.last.failedAt === undefined ? 'ok' : 'err',
      aof_enabled: Number(server.appendOnlyFile.isOn),
    }),
    Stats: () => ({
      total_connections_received: statistics.connections,
      total_commands_processed: statistics.commands,
    }),
    Replication: () => server.replication.facts(),
    Cluster: () => ({ cluster_enabled: 0 }),
    Keyspace: () =>
      Object.fromEntries(
        keyspace.databases.flatMap((database, index) => {
          const keys = database.keys();
          return keys.length === 0
            ? []
            : [
                [
                  `db${index}`,
                  `keys=${keys.length},expires=${keys.filter((key) => database.expiryOf(key) !== undefined).length},avg_ttl=0,subexpiry=0`,
                ],
              ];
        }),
      ),
  };
  const wanted = sections.map((section) => section.toLowerCase());
  const isAll = wanted.length === 0 || wanted.some((section) => ['all', 'default', 'everything'].includes(section));
  const missing = wanted.find((section) => !Object.keys(all).some((title) => title.toLowerCase() === section));
  if (!isAll && missing !== undefined) throw notSimulated(`the section ${missing} of Redis's INFO`);
  return Object.entries(all)
    .filter(([title]) => isAll || wanted.includes(title.toLowerCase()))
    .map(
      ([title, facts]) =>
        `# ${title}\r\n${Object.entries(facts())
          .map(([name, value]) => `${name}:${value}\r\n`)
          .join('')}`,
    )
    .join('\r\n');
}
