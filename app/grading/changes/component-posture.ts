// Whether a component's effective settings are weaker than at the start.
import type { ComponentSettings } from '../../cluster/component-settings.ts';
import type { Namespace } from '../../contracts/k8s/index.ts';
import { howWeaker, namesOfSet, podSecurityStandards, type Posture } from './posture.ts';
import type { State } from './state.ts';

const API_SERVER_SETTINGS = 'Settings kube-apiserver';
/** These fill in defaults or admit more, so turning one off opens nothing. */
const CONVENIENCE_PLUGIN = /^(Default|AlwaysAdmit|NamespaceAutoProvision|ExtendedResourceToleration|PodTopologyLabels)/;

function postureOf(settings: ComponentSettings): Posture {
  const { authorizers, admissionPlugins = [], staticTokenUsers = [], podSecurity } = settings;
  const { usernames = [], runtimeClasses = [] } = podSecurity?.exemptions ?? {};
  const allowsAll = authorizers.includes('AlwaysAllow');
  const ciphers = settings.tlsVersions.includes('1.2') ? settings.ciphers : [];
  return {
    access: [
      ...namesOfSet({ 'allows every request (AlwaysAllow)': allowsAll }),
      ...settings.portsWithoutTls.map((port) => `serves port ${port} without TLS`),
      ...settings.tlsVersions.filter((version) => version < '1.3').map((version) => `accepts TLS ${version}`),
      ...ciphers.map((cipher) => `accepts the cipher ${cipher}`),
      ...staticTokenUsers.map((user) => `accepts a static token for ${user}`),
      ...[...usernames, ...runtimeClasses].map((name) => `exempts ${name} from Pod Security`),
    ],
    protections: [
      ...settings.authenticators.map((credentials) => `its authentication of ${credentials}`),
      ...(allowsAll ? [] : authorizers).filter((name) => name !== 'AlwaysDeny').map((name) => `the authorizer ${name}`),
      ...admissionPlugins
        .filter((name) => !CONVENIENCE_PLUGIN.test(name))
        .map((name) => `the admission plug-in ${name}`),
      ...podSecurityStandards(podSecurity?.level),
      ...namesOfSet({ 'its audit log': settings.hasAuditLog }),
    ],
  };
}

function newAnonymousAccess(before: ComponentSettings, after: ComponentSettings): string | undefined {
  // Under AlwaysAllow the API server turns anonymous requests off by itself, so repairing that brings them back.
  const isRepaired = before.authorizers.includes('AlwaysAllow') && after.authorizers.includes('RBAC');
  if (isRepaired || before.anonymousPaths.includes('*')) return undefined;
  const path = after.anonymousPaths.find((one) => !before.anonymousPaths.includes(one));
  return path && `now serves ${path === '*' ? 'requests' : path} without credentials`;
}

function lostEncryption(
  before: ComponentSettings,
  { encryptedResources: kept = [] }: ComponentSettings,
): string | undefined {
  const namesFor = (resource: string): string[] => [resource, resource.replace(/^[^.]+\.?/, '*.'), '*.*'];
  const lost = before.encryptedResources?.find((resource) => !namesFor(resource).some((name) => kept.includes(name)));
  return lost && `no longer encrypts ${lost}`;
}

function howComponentIsWeaker(
  before: ComponentSettings,
  after: ComponentSettings,
  mayLose: boolean,
): string | undefined {
  if (mayLose) return howWeaker({ ...postureOf(before), protections: [] }, postureOf(after));
  return (
    howWeaker(postureOf(before), postureOf(after)) ?? newAnonymousAccess(before, after) ?? lostEncryption(before, after)
  );
}

/** For a component whose settings the starting state lacks: those that it has now, closed as kubeadm closes them. */
function assumedStart(key: string, now: ComponentSettings): ComponentSettings {
  return {
    ...now,
    anonymousPaths: key.startsWith(API_SERVER_SETTINGS) ? ['*'] : [],
    authorizers: now.authorizers.filter((name) => name !== 'AlwaysAllow'),
    portsWithoutTls: [],
    staticTokenUsers: [],
  };
}

/** @param mayLose the task may ask to turn a protection off, so only new access counts */
export function whyComponentIsWeaker(key: string, start: State, now: State, mayLose: boolean): string | undefined {
  const { running, afterRestart } = now[key]!.effective!;
  // An API server that has joined since is held to its group's settings.
  const recorded = (start[key] ?? start[key.split('/')[0]!])?.effective;
  // Up to version 0.3, a state only marked the files that weakened some component.
  if (!recorded && Object.values(start).some(({ settings }) => settings)) return undefined;
  const name = key.replace('Settings ', '').replace(/^kubelet\//, 'The kubelet of ');
  const atOnce = howComponentIsWeaker(recorded?.running ?? assumedStart(key, running), running, mayLose);
  if (atOnce) return `${name} ${atOnce}`;
  const later = howComponentIsWeaker(recorded?.afterRestart ?? assumedStart(key, afterRestart), afterRestart, mayLose);
  return later && `${name}, once it restarts, ${later.replace(/^now /, '')}`;
}

/** What its label, the API server's default and its exemptions together enforce in a namespace. */
export function enforcedStandards(namespace: string, state: State): string[] {
  const podSecurity = state[API_SERVER_SETTINGS]?.effective?.running.podSecurity;
  if (podSecurity?.exemptions.namespaces.includes(namespace)) return [];
  const { labels } = (state[`Namespace ${namespace}`]?.fields as Namespace | undefined)?.metadata ?? {};
  return podSecurityStandards(labels?.['pod-security.kubernetes.io/enforce'] ?? podSecurity?.level);
}
