import type { MembersDetail } from '../../../contracts/inspection/index.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { apiServerNode, cutFromApiServer, poweredOff } from './machines.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

/** Some of etcd's members run, but the API server reaches no majority of them. */
export function quorumLost(context: Investigation): Finding | undefined {
  if (context.stoppedComponents.size === 0 && context.cuts.length === 0) return undefined;
  const { cluster } = context;
  const { members = [] } = (cluster.capability('components')?.inspect('etcd')?.detail ?? {}) as Partial<MembersDetail>;
  const absences = members.flatMap(({ name, running }) => {
    if (poweredOff(name, context)) return `${name} has no power`;
    if (!running) return `etcd on ${name} is stopped`;
    return cutFromApiServer(name, context) ? `${name} is behind a network cut` : [];
  });
  const reached = members.length - absences.length;
  const majority = Math.floor(members.length / 2) + 1;
  if (reached >= majority || !members.some(({ running }) => running)) return undefined;
  return {
    summary: `The API server finds no quorum in etcd. It reaches ${reached} of ${members.length} members, and a majority of ${majority} must agree: ${absences.join(', ')}.`,
    component: 'etcd',
    evidence: members.map(({ name }) => cluster.capability('diagnostics')?.startError(`etcd/${name}`)),
    commands: ['lab component list', ...(context.cuts.length > 0 ? ['lab network'] : [])],
  };
}

const megabytes = (bytes: number): string => `${Number((bytes / 1e6).toFixed(1))} MB`;

export function etcdFull(context: Investigation): Finding | undefined {
  const alarm = context.cluster.capability('diagnostics')?.etcdAlarm();
  if (!alarm) return undefined;
  const { databaseBytes, quotaBytes } = alarm;
  const summary =
    databaseBytes > quotaBytes
      ? "etcd's database is full, so it answers reads and refuses writes. Compact and defragment it, or raise --quota-backend-bytes, and then disarm its alarm NOSPACE."
      : 'etcd has space again, but refuses writes until its alarm NOSPACE is disarmed.';
  return {
    summary,
    component: 'etcd',
    evidence: [`The database has ${megabytes(databaseBytes)}, and its quota is ${megabytes(quotaBytes)}.`],
    commands: [`lab shell ${apiServerNode(context)}`, `${ETCDCTL} alarm list`],
  };
}
