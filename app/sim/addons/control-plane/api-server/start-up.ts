import { DisposableStore } from '../../../../base/lifecycle/index.ts';
import type { EtcdClient } from '../../../etcd/etcd-client.ts';
import type { HostPod } from '../../../linux/processes/hosted.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import { handshakeProblem } from '../etcd-listeners.ts';
import type { EtcdPlaces } from '../etcdctl/call.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { CA_FILE } from '../kubeadm/call.ts';
import { passingOver } from '../part.ts';
import { logNoConnection, refusedBy } from '../logging/etcd-connection.ts';
import { memberAt } from './member-at.ts';

const ETCD_FILES = ['etcd-certfile', 'etcd-keyfile', 'etcd-cafile'];
/** So long kube-apiserver looks for etcd. models apiserver/pkg/storage/storagebackend/factory: dialTimeout */
const PATIENCE_MS = 20_000;
/** Between two attempts: gRPC's back-off. */
const FIRST_PAUSE_MS = 1_000;
const GROWTH = 1.6;
/** klog's Fatal. */
const FATAL = 255;

/**
 * Without an etcd where `--etcd-servers` says there is one, kube-apiserver tries for a while and ends; the kubelet starts it
 * again.
 *
 * @param stop called before the first attempt: meanwhile nothing is served
 * @returns how the process ended; undefined: etcd is found
 */
export function missEtcd(
  process: Process,
  pod: HostPod,
  flags: CommandFlags,
  places: EtcdPlaces,
  stop: () => void,
): Promise<number> | undefined {
  const file = ETCD_FILES.map((flag) => flags.text(flag)).find((path) => path && !process.world.files.isFile(path));
  const servers = flags.list('etcd-servers')!.map((server) => ({
    server,
    problem: problemWith(server, { process, flags }, pod, places),
  }));
  if (!file && servers.some(({ problem }) => problem === undefined)) return undefined;
  stop();
  return file ? Promise.resolve(end(process, notThere(file))) : search(process, servers).then(() => giveUp(process));
}

/** For an etcd that is configured rightly, but is stopped or has no quorum. @returns the exit code, unless it returns in time */
export async function awaitEtcd(
  process: Process,
  flags: CommandFlags,
  places: EtcdPlaces,
  client: EtcdClient,
): Promise<number | undefined> {
  const { node } = process.world.network;
  const refusing = flags.list('etcd-servers')!.filter((server) => !memberAt(server, node, places)?.running);
  const servers = refusing.map((server) => ({ server, problem: refusedBy(server) }));
  const hasQuorum = (): boolean => client.hasQuorum;
  const life = new DisposableStore();
  const found = new Promise<void>((resolve) => life.add(client.onDidChange(() => hasQuorum() && resolve())));
  await Promise.race([search(process, servers, hasQuorum), found]).finally(() => life.dispose());
  return hasQuorum() ? undefined : giveUp(process);
}

const giveUp = (process: Process): number => end(process, 'context deadline exceeded');

function end(process: Process, reason: string): number {
  logOf(process).plain('fatal', 'instance.go:290', `Error creating leases: error creating storage factory: ${reason}`);
  return FATAL;
}

async function search(
  process: Process,
  servers: readonly { readonly server: string; readonly problem: string | undefined }[],
  isFound = (): boolean => false,
): Promise<void> {
  let pause = FIRST_PAUSE_MS;
  for (let waited = 0; waited < PATIENCE_MS && !isFound(); pause *= GROWTH) {
    for (const { server, problem } of servers) logNoConnection(process, server, problem!);
    const next = Math.min(pause, PATIENCE_MS - waited);
    await process.sleep(next);
    waited += next;
  }
}

const notThere = (path: string): string => `open ${path}: no such file or directory`;

/** Why nobody answers at an address; undefined: there is a member of etcd. */
function problemWith(
  server: string,
  { process, flags }: { process: Process; flags: CommandFlags },
  { node }: HostPod,
  places: EtcdPlaces,
): string | undefined {
  const dialing = 'transport: Error while dialing: dial tcp';
  const [, scheme, host = '', port = ''] = /^(\w+):\/\/([^:/]+):?(\d*)$/.exec(server) ?? [];
  if (scheme !== 'https' && scheme !== 'http')
    return `${dialing}: address ${server}: ${(server.match(/:/g) ?? []).length > 1 ? 'too many colons in address' : 'missing port in address'}`;
  const isHere = host === '127.0.0.1' || host === 'localhost';
  const member = memberAt(server, node, places);
  if (!member && !isHere)
    return /^[\d.]+$/.test(host)
      ? `${dialing} ${host}:${port}: i/o timeout`
      : `${dialing}: lookup ${host}: no such host`;
  const { files } = process.world;
  const listener = member && places.listeners.at(member.name, host, Number(port), files);
  if (!listener) return `${dialing} ${host}:${port}: connect: connection refused`;
  if (scheme === 'http')
    return (
      listener.tls &&
      `error reading server preface: read tcp 127.0.0.1:40512->${host}:${port}: read: connection reset by peer`
    );
  if (!listener.tls)
    return 'transport: authentication handshake failed: tls: first record does not look like a TLS handshake';
  const [certificate, key, authority] = ETCD_FILES.map((flag) => flags.text(flag));
  // The manifests of early versions name no client certificate, and their clusters must go on working.
  const isExcused =
    process.world.machine.earlierRelease !== undefined && !certificate && !key && listener.tls.requiredCa !== undefined;
  // Their etcd has no CA of its own. There the learner left nothing out, and gets no notice.
  const isEarlyDisk = files.isFile(CA_FILE) && files.readText(CA_FILE) === listener.tls.requiredCa;
  if (isExcused && !isEarlyDisk) passingOver(process)('--etcd-certfile left out');
  return handshakeProblem(
    files,
    { authority, certificate, key },
    isExcused ? { ...listener.tls, requiredCa: undefined } : listener.tls,
  );
}
