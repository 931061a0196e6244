import type { ComponentSettings } from '../../cluster/component-settings.ts';

const LEVELS = ['privileged', 'baseline', 'restricted'];

const inEither = <T>(a: readonly T[] = [], b: readonly T[] = []): T[] => [...new Set([...a, ...b])];
const inBoth = <T>(a: readonly T[] = [], b: readonly T[] = []): T[] => a.filter((item) => b.includes(item));

/** A request may reach either of two API servers: what one allows is allowed, and a protection counts only on both. */
export function weakestSettings(a: ComponentSettings, b: ComponentSettings): ComponentSettings {
  const allowsAll = inEither(a.authorizers, b.authorizers).filter((mode) => mode === 'AlwaysAllow');
  return {
    anonymousPaths: inEither(a.anonymousPaths, b.anonymousPaths),
    authenticators: inBoth(a.authenticators, b.authenticators),
    authorizers: inEither(inBoth(a.authorizers, b.authorizers), allowsAll),
    portsWithoutTls: inEither(a.portsWithoutTls, b.portsWithoutTls),
    tlsVersions: inEither(a.tlsVersions, b.tlsVersions).sort(),
    ciphers: inEither(a.ciphers, b.ciphers),
    admissionPlugins: inBoth(a.admissionPlugins, b.admissionPlugins),
    staticTokenUsers: inEither(a.staticTokenUsers, b.staticTokenUsers),
    encryptedResources: inBoth(a.encryptedResources, b.encryptedResources),
    hasAuditLog: a.hasAuditLog && b.hasAuditLog,
    podSecurity: a.podSecurity && b.podSecurity && weakestPodSecurity(a.podSecurity, b.podSecurity),
  };
}

type PodSecurity = NonNullable<ComponentSettings['podSecurity']>;

function weakestPodSecurity(a: PodSecurity, b: PodSecurity): PodSecurity {
  const exempt = (kind: keyof PodSecurity['exemptions']): string[] => inEither(a.exemptions[kind], b.exemptions[kind]);
  return {
    level: LEVELS.indexOf(a.level) < LEVELS.indexOf(b.level) ? a.level : b.level,
    exemptions: {
      usernames: exempt('usernames'),
      namespaces: exempt('namespaces'),
      runtimeClasses: exempt('runtimeClasses'),
    },
  };
}
