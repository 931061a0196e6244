import type { Process } from '../linux/processes/process.ts';

/** An entry point that starts as root changes to the server's user, which needs capabilities. models tianon/gosu */
export function userSwitchRefusal({ world: { user, capabilities } }: Process, name: string): string | undefined {
  if (user.uid !== 0 || (capabilities.has('SETUID') && capabilities.has('SETGID'))) return undefined;
  return `error: failed switching to "${name}": operation not permitted`;
}

/** Servers write sockets and lock files outside of their data directory, which a read-only root file system forbids. */
export function isReadOnly({ world: { files } }: Process, folder: string): boolean {
  return files.isDirectory(folder) && files.mountOf(folder).readOnly;
}
