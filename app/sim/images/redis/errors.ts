import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

/** An error that a command answers. */
export class RedisError extends Error {}

export const syntaxError = (): RedisError => new RedisError('ERR syntax error');

export const wrongNumber = (name: string): RedisError =>
  new RedisError(`ERR wrong number of arguments for '${name}' command`);

/** The command answers it, and the server goes on. */
export const notSimulated = (what: string, remedy?: string): NotSimulatedError =>
  new NotSimulatedError('tool', what, remedy);
