import type { Scope } from '../contracts/explain/scope.ts';

const SYSTEM_NAMESPACES = new Set([
  'kube-system',
  'kube-public',
  'kube-node-lease',
  'local-path-storage',
  'orrery-gateway',
]);

/** True for the namespaces that a new simulated or kind cluster uses for itself. */
export function isSystemNamespace(namespace: string): boolean {
  return SYSTEM_NAMESPACES.has(namespace);
}

export function isInScope(namespace: string, scope: Scope): boolean {
  if (namespace === scope.namespace) return true;
  return isSystemNamespace(namespace) ? scope.showSystem : scope.namespace === undefined;
}
