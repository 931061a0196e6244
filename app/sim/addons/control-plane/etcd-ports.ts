// What curl and probes meet at etcd's ports. etcdctl and the API server ask `EtcdListeners` directly.
import type { Etcd } from '../../etcd/etcd.ts';
import type { HealthPort } from '../../images/health-ports.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { jsonPage, splitUrl, statusPage, textPage, type Gauge, type Page } from '../../machinery/status-pages.ts';
import type { EtcdListener } from './etcd-listeners.ts';
import { STORAGE_VERSION, VERSION } from './etcdctl/call.ts';

const PEER_CA = '/etc/kubernetes/pki/etcd/ca.crt';
const CLIENT_PATHS = /^\/(v3(beta)?\/|debug\/vars$)/;

/** For clients, for the other members, and for health checks and metrics without a certificate. */
export function etcdPorts(
  etcd: Etcd,
  node: string,
  listeners: readonly EtcdListener[],
  files: FileSystem,
): HealthPort[] {
  const monitoring = (url: string, notSimulated?: RegExp): Page | Promise<Page> =>
    health(etcd, node, url) ?? statusPage({ owner: 'etcd', metrics: () => metrics(etcd, node), notSimulated }, url);
  const forClients: HealthPort['answer'] = ({ path }) =>
    path === '/version'
      ? jsonPage({ etcdserver: VERSION, etcdcluster: STORAGE_VERSION })
      : monitoring(path, CLIENT_PATHS);
  return [
    ...listeners.map((listener) => ({ ...listener, answer: forClients })),
    {
      port: 2380,
      tls: { requiredCa: files.isFile(PEER_CA) ? files.readText(PEER_CA) : '' },
      answer: ({ path }) => statusPage({ owner: "etcd's peer port", notSimulated: /./ }, path),
    },
    { port: 2381, address: '127.0.0.1', answer: ({ path }) => monitoring(path) },
  ];
}

const isLearner = ({ members }: Etcd, node: string): boolean =>
  members.list.some((member) => member.name === node && member.isLearner);

/** Undefined for any other path. models go.etcd.io/etcd/server/etcdserver/api/etcdhttp: health.go */
function health(etcd: Etcd, node: string, url: string): Page | undefined {
  const { path, query } = splitUrl(url);
  const excluded = query.getAll('exclude');
  const hasLeader = etcd.members.hasLeader(node);
  if (path === '/health') {
    const alarm = etcd.alarm && !excluded.includes(etcd.alarm) && `ALARM ${etcd.alarm}`;
    const reason = alarm || (hasLeader || query.get('serializable') === 'true' ? '' : 'RAFT NO LEADER');
    const body = JSON.stringify({ health: String(!reason), reason });
    return reason ? textPage(`${body}\n`, 503) : textPage(body);
  }
  const [, endpoint, only] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? [];
  if (!endpoint) return undefined;
  const readiness = {
    data_corruption: '',
    serializable_read: '',
    linearizable_read: hasLeader ? '' : 'etcdserver: request timed out',
    non_learner: isLearner(etcd, node) ? 'not supported for learner' : '',
  };
  const checks = Object.entries(endpoint === 'readyz' ? readiness : { serializable_read: '' }).filter(([name]) =>
    only ? name === only : !excluded.includes(name),
  );
  if (only && checks.length === 0) return undefined;
  const lines = checks.map(([name, error]) => (error ? `[-]${name} failed: ${error}\n` : `[+]${name} ok\n`)).join('');
  if (checks.some(([, error]) => error)) return textPage(`${lines}\n`, 503);
  return textPage(`${query.has('verbose') ? lines : ''}ok\n`);
}

function metrics(etcd: Etcd, node: string): Gauge[] {
  const { members } = etcd;
  const hasLeader = members.hasLeader(node);
  const revision = members.list.find(({ name }) => name === node)?.revision ?? etcd.revision;
  const gauge = (name: string, help: string, value: number | boolean): Gauge => ({ name, help, value: Number(value) });
  return [
    gauge('etcd_debugging_mvcc_current_revision', 'The current revision of store.', revision),
    gauge(
      'etcd_mvcc_db_total_size_in_bytes',
      'Total size of the underlying database physically allocated in bytes.',
      etcd.databaseBytes,
    ),
    gauge(
      'etcd_mvcc_db_total_size_in_use_in_bytes',
      'Total size of the underlying database logically in use in bytes.',
      etcd.usedBytes,
    ),
    gauge('etcd_server_has_leader', 'Whether or not a leader exists. 1 is existence, 0 is not.', hasLeader),
    gauge(
      'etcd_server_is_leader',
      'Whether or not this member is a leader. 1 if is, 0 otherwise.',
      hasLeader && members.leader === node,
    ),
    gauge(
      'etcd_server_is_learner',
      'Whether or not this member is a learner. 1 if is, 0 otherwise.',
      isLearner(etcd, node),
    ),
    gauge('etcd_server_quota_backend_bytes', 'Current backend storage quota size in bytes.', etcd.quotaBytes),
  ];
}
