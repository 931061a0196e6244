import type { Block } from '../../../app/contracts/lab/index.ts';
import { LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';
import { withoutFolded } from '../../../app/shared/book/quoted-route.ts';

const ENTITIES: Readonly<Record<string, string>> = { '&#x3C;': '<', '&#x26;': '&' };

interface ShownCommand {
  readonly command: string;
  readonly machine: Machine;
}

/** A command block, or inline code that is a whole command: kubectl's, helm's or a node's. */
const COMMAND_IN_HTML =
  /<pre><code[^>]* data-machine="([^"]+)">([^<]+)|<code data-machine="([^"]+)">([^\s<]+ [^<]+)|<code>((?:kubectl|helm) [^\s<]+ [^<]+)/g;

function commandsOf(block: Block): ShownCommand[] {
  if (block.type === 'command') return [block];
  return [...withoutFolded('html' in block ? block.html : '').matchAll(COMMAND_IN_HTML)].map((found) => ({
    machine: found[1] ?? found[3] ?? LOCAL,
    command: (found[2] ?? found[4] ?? found[5]!).replaceAll(/&#x\w+;/g, (entity) => ENTITIES[entity] ?? entity),
  }));
}

/** The commands in a chapter's text: the first of each subcommand, in the order in which they came. */
export function commandsIn(blocks: readonly Block[]): ShownCommand[] {
  const lines = blocks
    .flatMap(commandsOf)
    .filter(({ command }) => !command.includes('<<'))
    .flatMap(({ command, machine }) => command.split(/(?<!\\)\n/).map((line) => ({ command: line, machine })));
  const verbOf = ({ command }: ShownCommand): string =>
    /^\S+( (?:rollout|create|config|set|auth|describe))?( [a-z][\w-]*)?/.exec(command)?.[0].replace(/s$/, '') ?? '';
  return lines.filter(
    (line, index) => line.command && lines.findIndex((other) => verbOf(other) === verbOf(line)) === index,
  );
}
