import { notSimulated, RedisError, wrongNumber } from './errors.ts';
import { isOlder, own, realCommand, type RealCommand } from './real-redis.ts';

/** How much of a mistake an error repeats. */
const SHOWN = 128;

/** The commands whose second word is a subcommand, among those that are simulated. */
const CONTAINERS = ['client', 'config'];

/** A command as a client sent it. */
export interface Call extends RealCommand {
  /** In lower case: `get`, `config|get`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly words: readonly string[];
}

/** Throws Redis's own error for a command that it does not know, or whose number of words is wrong. */
export function findCommand(words: readonly string[], version: string): Call {
  const first = words[0]!.toLowerCase();
  const hasSubcommand = CONTAINERS.includes(first) && words.length > 1;
  const name = hasSubcommand ? `${first}|${words[1]!.toLowerCase()}` : first;
  const command = first.includes('|') ? undefined : realCommand(name, version);
  if (!command && hasSubcommand)
    throw new RedisError(`ERR unknown subcommand '${words[1]!.slice(0, SHOWN)}'. Try ${first.toUpperCase()} HELP.`);
  if (!command) throw unknownCommand(words);
  if (command.arity > 0 ? words.length !== command.arity : words.length < -command.arity) throw wrongNumber(name);
  for (const word of words.slice(Math.abs(command.arity))) {
    const since = own(command.options ?? {}, word.toLowerCase());
    if (since && isOlder(version, since))
      throw notSimulated(`${first.toUpperCase()} with ${word} on Redis ${version}`, `It came with Redis ${since}.`);
  }
  return { ...command, name, args: words.slice(hasSubcommand ? 2 : 1), words };
}

function unknownCommand([name = '', ...args]: readonly string[]): RedisError {
  let shown = '';
  for (const word of args) if (shown.length < SHOWN) shown += `'${word.slice(0, SHOWN - shown.length)}' `;
  return new RedisError(`ERR unknown command '${name.slice(0, SHOWN)}', with args beginning with: ${shown}`);
}
