// As whom nginx's workers run, and whether they may become that user.
import type { Process } from '../linux/processes/process.ts';
import type { Directive } from './nginx-config.ts';

export interface WorkerUser {
  readonly name: string;
  /** Also its group's. */
  readonly id: number;
}

const NOT_PERMITTED = 'failed (1: Operation not permitted)';

/** Every user other than root is taken for the image's own. */
export function workerUserOf(configuration: readonly Directive[]): WorkerUser {
  const isRoot = configuration.some(({ name, args }) => name === 'user' && args[0] === 'root');
  return isRoot ? { name: 'root', id: 0 } : { name: 'nginx', id: 101 };
}

/**
 * What a worker of this master logs when it changes its user. An id that it already has needs no capability.
 * models ngx_worker_process_init
 */
export function userChange(master: Process, { name, id }: WorkerUser): { errors: string[]; isFatal: boolean } {
  const { user, capabilities } = master.world;
  if (user.uid !== 0) return { errors: [], isFatal: false };
  const maySetGroups = capabilities.has('SETGID');
  if (!maySetGroups && user.gid !== id) return { errors: [`setgid(${id}) ${NOT_PERMITTED}`], isFatal: true };
  const errors = maySetGroups ? [] : [`initgroups(${name}, ${id}) ${NOT_PERMITTED}`];
  if (id === 0 || capabilities.has('SETUID')) return { errors, isFatal: false };
  return { errors: [...errors, `setuid(${id}) ${NOT_PERMITTED}`], isFatal: true };
}
