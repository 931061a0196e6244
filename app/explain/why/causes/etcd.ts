import type { MembersDetail } from '../../../contracts/inspection/index.ts';
import { firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { apiServerNode, balancedServers, cutBetween, poweredOff } from './machines.ts';
import { notLaunched } from './static-pods.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

/** The members that vote. On kind, each control plane node has one. */
function membersOf(context: Investigation): readonly { name: string; running: boolean }[] {
  const detail = context.cluster.capability('components')?.inspect('etcd')?.detail as
    Partial<MembersDetail> | undefined;
  if (detail?.members) return detail.members.filter(({ isLearner }) => !isLearner);
  return balancedServers(context).map((name) => ({ name, running: !context.stoppedComponents.has(`etcd/${name}`) }));
}

/** Undefined if a majority of the members can be reached from this node, or if none runs. */
function shortfallFrom(node: string | undefined, context: Investigation): string | undefined {
  if (context.stoppedComponents.size === 0 && context.cuts.length === 0) return undefined;
  const members = membersOf(context);
  const absences = members.flatMap(({ name, running }) => {
    if (poweredOff(name, context)) return `${name} has no power`;
    if (!running) return `etcd on ${name} ${context.downPhrase(`etcd/${name}`)}`;
    return cutBetween(name, node, context) ? `${name} is behind a network cut` : [];
  });
  const reached = members.length - absences.length;
  const majority = Math.floor(members.length / 2) + 1;
  if (reached >= majority || !members.some(({ running }) => running)) return undefined;
  return `reaches ${reached} of ${members.length} members, and a majority of ${majority} must agree: ${absences.join(', ')}`;
}

function noQuorum(summary: string, context: Investigation): Finding {
  const errorOf = (name: string) => context.cluster.capability('components')?.startError?.(`etcd/${name}`);
  return {
    summary,
    component: 'etcd',
    evidence: membersOf(context).map(({ name }) => errorOf(name)),
    commands: ['lab component list', ...(context.cuts.length > 0 ? ['lab network'] : [])],
    because: firstFinding(membersOf(context), ({ name, running }) => {
      const component = `etcd/${name}`;
      const isOff =
        poweredOff(name, context) ?? context.cluster.capability('diagnostics')?.endedWithContainer(component) === false;
      const error = errorOf(name);
      const failure = error ? { summary: `etcd on ${name} fails to start: ${error}`, component } : undefined;
      return running || isOff ? undefined : (notLaunched('etcd', name, context) ?? failure);
    }),
  };
}

/** By name, the members that etcd still lists although they are down and their Nodes were deleted. */
export function leftoverMembers(context: Investigation): Map<string, Finding> {
  const [healthy] = balancedServers(context).filter((node) => !context.stoppedComponents.has(`etcd/${node}`));
  const members = healthy ? membersOf(context) : [];
  const leftovers = members.filter(({ name, running }) => !running && context.missing({ kind: 'Node', name }));
  return new Map(
    leftovers.map(({ name }) => [
      name,
      {
        summary: `Node ${name} does not exist, but etcd still lists its member, which counts towards the quorum and keeps a replacement from joining. Remove it with etcdctl member remove.`,
        component: `etcd/${name}`,
        commands: [`lab shell ${healthy}`, `${ETCDCTL} member list`],
      },
    ]),
  );
}

/** Some of etcd's members run, but no API server reaches a majority of them. */
export function quorumLost(context: Investigation): Finding | undefined {
  const servers = balancedServers(context);
  if (servers.length === 0) {
    const shortfall = shortfallFrom(apiServerNode(context), context);
    if (!shortfall) return undefined;
    return noQuorum(`The API server finds no quorum in etcd. It ${shortfall}.`, context);
  }
  const running = membersOf(context).filter((member) => member.running);
  // Seen from a node that was cut off, the healthy ones would seem to be at fault.
  const first = running.find(({ name }) => !context.cuts.some(({ nodes }) => nodes.includes(name))) ?? running[0];
  if (!first || running.some(({ name }) => !shortfallFrom(name, context))) return undefined;
  const summary = `etcd has lost its quorum, so no API server can store changes. The member on ${first.name} ${shortfallFrom(first.name, context)}.`;
  return noQuorum(summary, context);
}

/** This node's member is on the smaller side of a cut, or is the only one left. */
export function inMinority(node: string, context: Investigation): Finding | undefined {
  const shortfall = shortfallFrom(node, context);
  if (!shortfall) return undefined;
  return {
    ...noQuorum(`The etcd member on ${node} is in the minority. It ${shortfall}.`, context),
    component: `etcd/${node}`,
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
