// A restore replaces etcd's list of members with its --initial-cluster. The manifest's flag of that name is then ignored.
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { EtcdPlaces } from './etcdctl/call.ts';

const DEFAULT_PEER_URL = 'http://localhost:2380';
/** Here it holds only the value of --initial-cluster. */
export const FIRST_WAL = 'member/wal/0000000000000000-0000000000000000.wal';

type Flags = ReadonlyMap<string, string>;

export const initialClusterOf = (flags: Flags): string => flags.get('initial-cluster') ?? `default=${DEFAULT_PEER_URL}`;

/** The peer URLs by member name. */
export function peersIn(initialCluster: string): Map<string, string[]> {
  const peers = new Map<string, string[]>();
  for (const entry of initialCluster.split(',').filter(Boolean)) {
    const [name = '', url = ''] = entry.split('=');
    peers.set(name, [...(peers.get(name) ?? []), url]);
  }
  return peers;
}

/** models go.etcd.io/etcd/server/config: VerifyBootstrap */
export function bootstrapProblem(flags: Flags): string | undefined {
  const name = flags.get('name') ?? 'default';
  const peers = peersIn(initialClusterOf(flags));
  const own = peers.get(name);
  if (!own) return `couldn't find local name "${name}" in the initial cluster configuration`;
  const advertised = flags.get('initial-advertise-peer-urls') ?? DEFAULT_PEER_URL;
  const resolved = (url: string): string => url.replaceAll('//localhost:', '//127.0.0.1:');
  const missing = own.find((url) => !resolved(advertised).split(',').includes(resolved(url)));
  if (missing !== undefined)
    return (
      `--initial-cluster has ${name}=${missing} but missing from --initial-advertise-peer-urls=${advertised} ` +
      `(resolved urls: "${resolved(advertised)}" != "${resolved(missing)}")`
    );
  const urls = [...peers.values()].flat();
  return new Set(urls).size < urls.length ? `initial cluster ${initialClusterOf(flags)} has duplicate url` : undefined;
}

/** At the first start on a restored directory. False: it names no members, as those of earlier versions do. */
export function adoptRestoredMembers(process: Process, places: EtcdPlaces, node: string, folder: string): boolean {
  const { files } = process.world;
  const { members } = places.etcd;
  if (!files.isFile(`${folder}/${FIRST_WAL}`)) return false;
  const peers = [...peersIn(files.readText(`${folder}/${FIRST_WAL}`)).values()];
  const restored = peers.length === 1 ? [node] : peers.map((urls) => machineAt(urls, places));
  const leavesOneOut = members.list.some(({ name, running }) => running && !restored.includes(name));
  if (leavesOneOut || (members.available && members.isRemoved(node)))
    throw new NotSimulatedError(
      'tool',
      'a second etcd cluster beside the first',
      'This directory was restored for other members than those that run, so a real etcd would form a separate cluster. ' +
        'Stop all members, and restore each with its --name and --initial-advertise-peer-urls, and with all of them in --initial-cluster.',
    );
  if (!members.available) members.keepOnly(...restored);
  return true;
}

function machineAt(urls: readonly string[], places: EtcdPlaces): string {
  const machines = places.etcd.switches.map(({ name }) => name);
  const peerUrl = (name: string): string => `https://${places.addressOf(name)}:2380`;
  const found = machines.find((name) => urls.includes(peerUrl(name)) || urls.includes(`https://${name}:2380`));
  if (found) return found;
  const remedy = `Restore again. The peer URLs of this cluster are ${machines.map(peerUrl).join(', ')}.`;
  throw new NotSimulatedError('flag', `an etcd member at ${urls.join()}`, remedy);
}
