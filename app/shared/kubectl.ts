import type { ObjectRef } from '../contracts/explain/object-ref.ts';
import { shellQuote } from './shell-quote.ts';

/** One word of a shell command. RBAC names can hold any character, and commands are typed into a terminal. */
export function shellWord(text: string): string {
  if (/^[\w@%+=:,./-]+$/.test(text)) return text;
  return shellQuote(text.replace(/\p{Cc}/gu, '?'));
}

/** Always explicit, because the learner may have changed the context's default namespace. */
export function namespaceFlag(namespace: string | undefined): string {
  return namespace ? ` -n ${shellWord(namespace)}` : '';
}

const SHORT_NAMES: Readonly<Record<string, string>> = {
  CertificateSigningRequest: 'csr',
  CustomResourceDefinition: 'crd',
  HorizontalPodAutoscaler: 'hpa',
  PersistentVolume: 'pv',
  PersistentVolumeClaim: 'pvc',
  PodDisruptionBudget: 'pdb',
};

export function kindWord(kind: string): string {
  return shellWord(SHORT_NAMES[kind] ?? kind.toLowerCase());
}

/** `kubectl describe pod web -n default` */
export function kubectl(verb: string, { kind, name, namespace }: ObjectRef, flags = ''): string {
  return `kubectl ${verb} ${kindWord(kind)} ${shellWord(name)}${namespaceFlag(namespace)} ${flags}`.trimEnd();
}

export function kubectlLogs({ name, namespace }: ObjectRef, container: string, previous: boolean): string {
  return `kubectl logs ${name}${namespaceFlag(namespace)} -c ${container}${previous ? ' --previous' : ''}`;
}
