// The namespace in which a `lab` command looks for the object that it is given.
import { readFile } from 'node:fs/promises';
import { readYaml } from '../base/yaml/read-yaml.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ObjectRef } from '../contracts/explain/object-ref.ts';
import type { LabContext } from './command.ts';

export const NAMESPACE_FLAG = { namespace: { type: 'string', short: 'n' } } as const;

export interface NamespaceFlag {
  readonly namespace?: string;
}

/** kubectl also accepts -n=shop, and reads an empty value as none. */
export const flaggedNamespace = ({ namespace }: NamespaceFlag): string | undefined =>
  namespace?.replace(/^=/, '') || undefined;

interface Contexts {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { readonly name: string; readonly context?: { readonly namespace?: string } }[];
}

/** Follows `kubectl config set-context --current --namespace`. */
export async function contextNamespace({ kubeconfigPath }: Cluster): Promise<string> {
  const config = await readFile(kubeconfigPath)
    .then((bytes) => readYaml(bytes).value as Contexts | undefined)
    .catch(() => null);
  return config?.contexts?.find(({ name }) => name === config['current-context'])?.context?.namespace || 'default';
}

/** The one after -n, or else the context's. An object that only `default` has is taken from there, with a notice. */
export async function namespaceOf(
  { kind, name }: ObjectRef,
  flags: NamespaceFlag,
  { cluster, explanations, notify }: LabContext,
): Promise<string> {
  const flagged = flaggedNamespace(flags);
  if (flagged) return flagged;
  const current = await contextNamespace(cluster);
  const { objects } = await explanations.why.investigation();
  const isIn = (namespace: string): boolean => objects.get({ kind, namespace, name }) !== undefined;
  if (isIn(current) || !objects.knows(kind, current)) return current;
  if (isIn('default')) {
    notify?.(`Your context's namespace, ${current}, has no ${kind} ${name}, so lab uses the one in default.`);
    return 'default';
  }
  const other = objects.list(kind).find(({ metadata }) => metadata.name === name)?.metadata.namespace;
  if (other) notify?.(`To use ${kind} ${name} in namespace ${other}, add -n ${other}.`);
  return current;
}
