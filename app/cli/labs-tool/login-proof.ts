// A beginner types commands in the order in which they stand, so a node's command must follow the login to that node.
import { ANY_NODE, LOCAL, type Block, type Chapter } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { inlineHtml } from '../../course/loader/text.ts';

interface ShownCommand {
  readonly text: string;
  readonly machine: string;
}

const CODE = /<code([^>]*)>([^<]+)/g;
const LOGIN = /^(?:lab shell(?: (\S+))?|ssh (\S+))$/;
const NODE_PLACEHOLDER = 'NODE';

function linesOf(code: string, machine: string): ShownCommand[] {
  return code.split('\n').flatMap((text) => (text ? { text, machine } : []));
}

export function commandsIn(html: string): ShownCommand[] {
  return [...html.matchAll(CODE)].flatMap(([, attributes = '', code = '']) =>
    linesOf(code, /data-machine="([^"]+)"/.exec(attributes)?.[1] ?? LOCAL),
  );
}

/** The commands of each paragraph, list and hint. */
function passagesOf(block: Block, { steps, drills }: Chapter): ShownCommand[][] {
  if (block.type === 'drill') {
    const pool = drills.find(({ id }) => id === block.drill)?.pool ?? [];
    return pool.flatMap(({ hints }) => hints.map(inlineHtml).map(commandsIn));
  }
  if (block.type === 'command') return [linesOf(block.command, block.machine)];
  if (!('html' in block)) return [];
  const hints = block.type === 'task' ? (steps.find(({ id }) => id === block.step)?.hints ?? []) : [];
  return [...block.html.split(/<\/(?:p|pre|ul|ol|table)>/), ...hints.map(inlineHtml)].map(commandsIn);
}

/** The node that a command logs in to. A login that names none is good for any. */
function nodeOpenedBy({ text }: ShownCommand): string[] {
  const login = LOGIN.exec(text);
  if (!login) return [];
  const node = login[1] ?? login[2] ?? NODE_PLACEHOLDER;
  return [node === NODE_PLACEHOLDER ? ANY_NODE : node];
}

const reaches = (logins: readonly string[], machine: string): boolean =>
  logins.some((node) => node === machine || node === ANY_NODE || machine === ANY_NODE);

/** A passage with a login of its own cannot rely on an earlier one. */
export function* loginsComeFirst({ chapter, blocks }: LoadedChapter): Iterable<string> {
  const earlier: string[] = [];
  for (const passage of blocks.flatMap((block) => passagesOf(block, chapter))) {
    const own = passage.flatMap(nodeOpenedBy);
    for (const [index, { text, machine }] of passage.entries()) {
      if (machine === LOCAL) continue;
      const logins = reaches(own, machine) ? passage.slice(0, index).flatMap(nodeOpenedBy) : earlier;
      if (!reaches(logins, machine)) yield `"${text}" stands before the lab shell or ssh that leads to ${machine}`;
    }
    earlier.push(...own);
  }
}
