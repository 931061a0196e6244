// What a member of etcd says about its start, its leader, its peers and its quota.
import { DisposableStore, type Disposable } from '../../../../base/lifecycle/index.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { etcdLogOf } from '../../../linux/processes/process-log.ts';
import type { Log } from '../../../machinery/logging/log.ts';
import type { EtcdSettings } from '../etcd-settings.ts';
import { VERSION, type EtcdPlaces } from '../etcdctl/call.ts';
import { memberId } from '../member-id.ts';

export function logMember(process: Process, places: EtcdPlaces, name: string, settings: EtcdSettings): Disposable {
  const { etcd } = places;
  const log = etcdLogOf(process);
  log.info('embed/etcd.go:323', 'starting an etcd server', {
    'etcd-version': /:(\d+\.\d+\.\d+)/.exec(process.world.container?.image ?? '')?.[1] ?? VERSION,
    name,
    'data-dir': settings.dataDirectory,
    'listen-client-urls': settings.listeners.map(
      ({ address, port, tls }) => `http${tls ? 's' : ''}://${address}:${port}`,
    ),
    'quota-backend-bytes': settings.quotaBytes,
  });
  const followers = [peerFollower(log, places, name), leaderFollower(log, places, name, settings)];
  const follow = (): void => {
    if (etcd.switches.some((member) => member.name === name && member.running)) for (const one of followers) one();
  };
  follow();
  const life = new DisposableStore();
  life.add(etcd.members.onDidChange(follow));
  life.add(
    etcd.onDidRaiseAlarm(() => {
      if (!etcd.members.hasLeader(name)) return;
      log.warning('etcdserver/server.go:2010', 'message exceeded backend quota; raising alarm', {
        'quota-size-bytes': etcd.quotaBytes,
      });
      log.warning('apply/uber_applier.go:212', 'alarm raised', { alarm: 'NOSPACE' });
    }),
  );
  return life;
}

/** A member serves clients from its first leader on. */
function leaderFollower(log: Log, { etcd: { members } }: EtcdPlaces, name: string, settings: EtcdSettings): () => void {
  let known: string | undefined;
  let isServing = false;
  const raft = (place: string, text: string): void =>
    log.info(place, `${text} at term ${members.term}`, { logger: 'raft' });
  return () => {
    const leader = members.hasLeader(name) ? members.leader : undefined;
    if (leader === known) return;
    const self = memberId(name);
    if (known) raft('v3@v3.6.0/node.go:375', `raft.node: ${self} lost leader ${memberId(known)}`);
    known = leader;
    if (!leader) return;
    if (leader === name) raft('v3@v3.6.0/raft.go:970', `${self} became leader`);
    raft('v3@v3.6.0/node.go:370', `raft.node: ${self} elected leader ${memberId(leader)}`);
    if (isServing) return;
    isServing = true;
    log.info('embed/serve.go:138', 'ready to serve client requests');
    for (const { address, port, tls } of settings.listeners) {
      const how = tls ? 'securely' : 'insecurely; this is strongly discouraged!';
      log.info('embed/serve.go:283', `serving client traffic ${how}`, {
        traffic: 'grpc+http',
        address: `${address}:${port}`,
      });
    }
  };
}

function peerFollower(log: Log, { etcd: { members }, addressOf }: EtcdPlaces, name: string): () => void {
  const wasActive = new Map<string, boolean>();
  return () => {
    for (const peer of members.list) {
      const isReached = members.reaches(name, peer.name);
      const isActive = isReached && peer.running;
      if (peer.name === name || wasActive.get(peer.name) === isActive) continue;
      wasActive.set(peer.name, isActive);
      const id = memberId(peer.name);
      if (isActive) log.info('rafthttp/peer_status.go:53', 'peer became active', { 'peer-id': id });
      else
        log.warning('rafthttp/probing_status.go:68', 'prober detected unhealthy status', {
          'remote-peer-id': id,
          error: `dial tcp ${addressOf(peer.name)}:2380: ${isReached ? 'connect: connection refused' : 'i/o timeout'}`,
        });
    }
  };
}
