// What an API server says when etcd does not serve it.
import type { Disposable } from '../../../../base/lifecycle/index.ts';
import type { EtcdClient } from '../../../etcd/etcd-client.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { memberAt } from '../api-server/member-at.ts';
import type { EtcdPlaces } from '../etcdctl/call.ts';

const hostOf = (server: string): string => server.replace(/^\w+:\/\//, '');
const dialing = (server: string): string => `transport: Error while dialing: dial tcp ${hostOf(server)}`;

export const refusedBy = (server: string): string => `${dialing(server)}: connect: connection refused`;

/** @param server one of `--etcd-servers` */
export function logNoConnection(process: Process, server: string, problem: string): void {
  const target = `{Addr: ${JSON.stringify(server.replace(/^https?:\/\//, ''))}, ServerName: ${JSON.stringify(hostOf(server))}, }`;
  const failure = `grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = ${JSON.stringify(problem)}`;
  logOf(process).plain('warning', 'logging.go:59', `[core] [Channel #1 SubChannel #3] ${failure}`);
}

/** For each call that fails while it serves. */
export function logEtcdFailures(
  process: Process,
  flags: CommandFlags,
  places: EtcdPlaces,
  client: EtcdClient,
): Disposable {
  const { node } = process.world.network;
  const problemWith = (server: string): string | undefined => {
    const member = memberAt(server, node, places);
    if (member && !places.etcd.members.reaches(node, member.name)) return `${dialing(server)}: i/o timeout`;
    return member?.running ? undefined : refusedBy(server);
  };
  return client.onDidFail(({ message }) => {
    const err = `apiserver received an error that is not an metav1.Status: ${message}`;
    logOf(process).error('status.go:71', 'Unhandled Error', { err, logger: 'UnhandledError' });
    for (const server of flags.list('etcd-servers') ?? []) {
      const problem = problemWith(server);
      if (problem) logNoConnection(process, server, problem);
    }
  });
}
