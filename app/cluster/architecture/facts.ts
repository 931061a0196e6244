import type { Lease, Node, Pod } from '../../contracts/k8s/index.ts';

export const SYSTEM = 'kube-system';

/** What the API has answered. A list that is undefined could not be read, which says nothing of its contents. */
export interface Facts {
  /** By the server's clock, when the Leases were listed. */
  readonly now: number;
  /** The answer to `/readyz?verbose`. */
  readonly health?: { readonly code: number; readonly body: string } | undefined;
  readonly nodes?: readonly Node[] | undefined;
  /** At least all those of kube-system. */
  readonly pods?: readonly Pod[] | undefined;
  readonly hasAllPods?: boolean | undefined;
  /** Those of kube-system. */
  readonly leases?: readonly Lease[] | undefined;
  readonly nodeLeases?: readonly Lease[] | undefined;
  /** Those of the Endpoints `kubernetes`, in which each API server enters its own address. */
  readonly apiAddresses?: readonly string[] | undefined;
  /** A list has failed, though it is not forbidden. The objects are those last read. */
  readonly isOutdated?: boolean | undefined;
  /** Why nothing at all could be read. */
  readonly outage?: string | undefined;
}

export const nameOf = ({ metadata }: Node | Pod | Lease): string => metadata?.name ?? '';

/** An operator installs and manages a component, and is often named after it. */
export const namesOperator = (name: string): boolean => name.split('-').includes('operator');

export const hasRole = ({ metadata }: Node, ...roles: string[]): boolean =>
  roles.some((role) => metadata?.labels?.[`node-role.kubernetes.io/${role}`] !== undefined);

export const controlPlaneNodes = ({ nodes = [] }: Facts): Node[] =>
  nodes.filter((node) => hasRole(node, 'control-plane', 'controlplane', 'master'));

/** A node's name and its host name often differ by a domain. */
export function nodeWithHost(host: string | undefined, { nodes = [] }: Facts): Node | undefined {
  const isSame = (name: string | undefined): boolean =>
    Boolean(name && host) && (`${name}.`.startsWith(`${host}.`) || `${host}`.startsWith(`${name}.`));
  return nodes.find((node) => isSame(nameOf(node)) || isSame(node.metadata?.labels?.['kubernetes.io/hostname']));
}
