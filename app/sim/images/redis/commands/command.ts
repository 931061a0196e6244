import type { Database } from '../database.ts';
import { notSimulated, RedisError } from '../errors.ts';
import { fits, integer } from '../numbers.ts';
import type { Reply } from '../protocol.ts';

/** Its number of words has been checked. It answers a word that it does not obey with an error, before it changes anything. */
export type Command = (database: Database, args: readonly string[]) => Reply;

export type Commands = Readonly<Record<string, Command>>;

/** From start to stop, both included; negative ones count from the end. */
export function range<T>(items: readonly T[], start: number, stop: number): T[] {
  const at = (index: number): number => (index < 0 ? items.length + index : index);
  return items.slice(Math.max(0, at(start)), Math.max(0, at(stop) + 1));
}

/** The options that give a time, as SET spells them. */
export const TIME_UNITS = { ex: 1000n, px: 1n, exat: 1000n, pxat: 1n } as const;
export type TimeOption = keyof typeof TIME_UNITS;

export const invalidTime = (command: string): RedisError =>
  new RedisError(`ERR invalid expire time in '${command}' command`);

/** @returns milliseconds since 1970 */
export function expiryTime(database: Database, option: TimeOption, text: string, command: string): number {
  const milliseconds = integer(text) * TIME_UNITS[option];
  const at = milliseconds + BigInt(option.endsWith('at') ? 0 : database.now);
  if (!fits(milliseconds) || !fits(at)) throw invalidTime(command);
  if (at > Number.MAX_SAFE_INTEGER) throw notSimulated('a Redis key that expires in over 280,000 years');
  return Number(at);
}
