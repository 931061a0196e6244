// What the components made of their flags and files.
import type { ComponentSettings, SettingsByComponent } from '../../cluster/component-settings.ts';
import type { EtcdListener } from '../addons/control-plane/etcd-listeners.ts';
import { KUBEADM_ACCESS_SETTINGS } from '../apiserver/access.ts';
import type { ApiServer, ApiServerSettings } from '../apiserver/server.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { KubeletAccess } from '../kubelet/server/access.ts';
import type { Instance } from '../machinery/instances.ts';
import { absenceOf } from '../node/absence.ts';
import { weakestSettings } from './weakest-settings.ts';
import { DEFAULT_PLUGINS } from '../settings/admission-plugins.ts';
import { tlsLimits } from '../settings/tls-settings.ts';

const CERTIFICATES = 'client certificates';
const TOKENS = 'tokens';

const only = <T>(isPresent: unknown, item: T): T[] => (isPresent ? [item] : []);

function ofApiServer(settings: ApiServerSettings): ComponentSettings {
  const { access = KUBEADM_ACCESS_SETTINGS, tls = tlsLimits(), encryption = [], admission } = settings;
  const { usernames = [], namespaces = [], runtimeClasses = [] } = admission?.podSecurity?.exemptions ?? {};
  const plugins = new Set([...DEFAULT_PLUGINS, ...settings.enabledPlugins]);
  return {
    anonymousPaths: typeof access.anonymous === 'boolean' ? only(access.anonymous, '*') : access.anonymous,
    authenticators: [...only(settings.flags.get('client-ca-file'), CERTIFICATES), TOKENS],
    authorizers: access.authorizationModes,
    portsWithoutTls: [],
    tlsVersions: tls.versions,
    ciphers: tls.ciphers,
    admissionPlugins: [...plugins].filter((name) => !settings.disabledPlugins.includes(name)),
    staticTokenUsers: [...access.staticTokens.values()].map(({ name }) => name),
    encryptedResources: encryption.flatMap(({ resources, keys }) => (keys[0] === 'identity' ? [] : resources)),
    hasAuditLog: settings.audit !== undefined,
    podSecurity: {
      level: admission?.podSecurity?.defaults.enforce.level ?? 'privileged',
      exemptions: { usernames, namespaces, runtimeClasses },
    },
  };
}

function ofEtcd(listeners: readonly EtcdListener[]): ComponentSettings {
  const isOpen = listeners.some(({ tls }) => tls?.requiredCa === undefined);
  return {
    anonymousPaths: only(isOpen, '*'),
    authenticators: only(!isOpen, CERTIFICATES),
    authorizers: [],
    portsWithoutTls: listeners.filter(({ tls }) => !tls).map(({ port }) => port),
    tlsVersions: [...new Set(listeners.flatMap(({ tls }) => tls?.versions ?? []))],
    ciphers: [...new Set(listeners.flatMap(({ tls }) => tls?.ciphers ?? []))],
  };
}

function ofKubelet(access: KubeletAccess): ComponentSettings {
  return {
    anonymousPaths: only(access.isAnonymousAllowed, '*'),
    authenticators: [...only(access.knowsApiServer, CERTIFICATES), ...only(access.acceptsTokens, TOKENS)],
    authorizers: [access.asksApiServer ? 'Webhook' : 'AlwaysAllow'],
    portsWithoutTls: only(access.readOnlyPort, access.readOnlyPort),
    tlsVersions: access.tls.versions,
    ciphers: access.tls.ciphers,
  };
}

/** Without the servers of machines that belong to no cluster, unless there are no others. */
export function joinedServers({ apiServer, machines }: SimCluster): readonly Instance<ApiServer>[] {
  const joined = apiServer.instances.filter((one) => one.running || !absenceOf(one.id, machines.nodeOf(one)!));
  return joined.length > 0 ? joined : apiServer.instances;
}

export function componentSettings(sim: SimCluster, when: 'now' | 'after-restart'): SettingsByComponent {
  const { etcdListeners, presentNodes } = sim;
  const all: Record<string, ComponentSettings> = {};
  for (const { id, component } of joinedServers(sim)) if (component.settings) all[id] = ofApiServer(component.settings);
  const servers = Object.values(all);
  if (servers.length > 0) all['kube-apiserver'] = servers.reduce(weakestSettings);
  if (etcdListeners.all.length > 0) all['etcd'] = ofEtcd(etcdListeners.all);
  for (const node of presentNodes) {
    const access = when === 'now' ? node.kubelet.access : node.kubeletAccessOnDisk();
    if (access) all[`kubelet/${node.config.name}`] = ofKubelet(access);
  }
  return all;
}
