import { flagOf } from '../../cluster/node-facts/files.ts';
import type { ConfigFile } from '../../contracts/inspection/node-facts.ts';
import { CONTAINERD_CONFIG_FILE } from './containerd-config.ts';
import type { HostMachine } from './host-machine.ts';

/** What the kubelet or containerd takes from the disk when it starts. */
export interface UnitInputs {
  readonly argv: readonly string[];
  readonly version: string | undefined;
  readonly files: readonly (Pick<ConfigFile, 'role' | 'path'> & { readonly text: string | undefined })[];
}

/** Without Debian's revision. */
export function packageVersion({ packages }: HostMachine, name: string): string | undefined {
  return packages.versionOf(name)?.split('-')[0];
}

export function unitInputs(machine: HostMachine, unit: string, argv: readonly string[]): UnitInputs {
  const files = (['config', 'kubeconfig'] as const).flatMap((role) => {
    const path = unit === 'containerd' && role === 'config' ? CONTAINERD_CONFIG_FILE : flagOf(argv, role);
    if (!path) return [];
    return { role, path, text: machine.files.isFile(path) ? machine.files.readText(path) : undefined };
  });
  return { argv, version: packageVersion(machine, unit), files };
}
