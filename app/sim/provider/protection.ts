// What the diagram says of a component's security settings, where they differ from kubeadm's.
import type { Protection } from '../../contracts/ipc/map.ts';
import type { EtcdListener } from '../addons/control-plane/etcd-listeners.ts';
import type { AccessSettings } from '../apiserver/access.ts';
import { StoredObject } from '../apiserver/registry/stored-object.ts';
import { prefixEnd, type Value } from '../etcd/store.ts';
import type { KubeletAccess } from '../kubelet/server/access.ts';
import { openBytes } from '../machinery/credentials/sealed-bytes.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

const SECRETS = '/registry/secrets/';

const open = (...captions: string[]): Protection => ({ isOpen: true, captions: [...captions, 'open'] });

/** From the settings that the component runs with, not from its files. */
export function protectionOf(id: string, sim: SimCluster): Protection | undefined {
  if (id.startsWith(sim.apiServer.id)) {
    const servers = sim.apiServer.instances.filter((one) => one.running && (id === one.id || id === sim.apiServer.id));
    const all = servers.map(({ component }) => apiServerProtection(component.access));
    // A group is as open as its weakest server.
    return all.find((one) => one?.isOpen) ?? (all.includes(undefined) ? undefined : all[0]);
  }
  if (id === 'etcd') return etcdOpening(sim.etcdListeners.all) ?? encryptionOf(sim);
  if (!id.startsWith('kubelet/')) return undefined;
  const access = sim.nodes.find(({ kubelet }) => kubelet.id === id)?.kubelet.access;
  return access && kubeletOpening(access);
}

function apiServerProtection({ authorizationModes, anonymous }: AccessSettings): Protection | undefined {
  if (authorizationModes.includes('AlwaysAllow')) return open('allows every user to do anything');
  if (anonymous === true) return undefined;
  const caption = anonymous
    ? `without credentials, only ${anonymous.join(', ')}`
    : 'refuses requests without credentials';
  return { isOpen: false, captions: [caption] };
}

function kubeletOpening({ isAnonymousAllowed, asksApiServer, readOnlyPort }: KubeletAccess): Protection | undefined {
  if (!asksApiServer) return open(isAnonymousAllowed ? 'open to anyone' : 'open to every user');
  return readOnlyPort ? open(`port ${readOnlyPort} is open`) : undefined;
}

function etcdOpening(listeners: readonly EtcdListener[]): Protection | undefined {
  const unguarded = listeners.filter(({ tls }) => tls?.requiredCa === undefined);
  if (unguarded.length === 0) return undefined;
  return open(unguarded.every(({ address }) => address === '127.0.0.1') ? 'open on its node' : 'open to anyone');
}

function encryptionOf({ etcd }: SimCluster): Protection | undefined {
  const { items } = etcd.disk.range(SECRETS, { end: prefixEnd(SECRETS) });
  const sealed = items.filter(({ value }) => isSealed(value)).length;
  if (sealed === 0) return undefined;
  const share = `${sealed} of ${items.length}`;
  return { isOpen: false, captions: [`${share} Secrets encrypted`, `${share} encrypted`] };
}

function isSealed(value: Value): boolean {
  return (value instanceof StoredObject ? value.seal : openBytes(value.encode()).seal) !== undefined;
}
