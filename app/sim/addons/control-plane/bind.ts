import type { Process } from '../../linux/processes/process.ts';

/** Go's error for listening on an address that the process's network lacks. Undefined: it can listen there. */
export function bindProblem({ world }: Process, address: string, port: number): string | undefined {
  const isIPv4 = /^[\d.]+$/.test(address);
  const isOwn = address === '0.0.0.0' || address.startsWith('127.') || world.network.addresses.includes(address);
  return isIPv4 && !isOwn ? `listen tcp ${address}:${port}: bind: cannot assign requested address` : undefined;
}
