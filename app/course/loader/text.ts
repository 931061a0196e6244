import { toHtml } from 'hast-util-to-html';
import type { Nodes, Root, RootContent } from 'mdast';
import { directiveFromMarkdown, type ContainerDirective, type LeafDirective } from 'mdast-util-directive';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { toHast } from 'mdast-util-to-hast';
import { directive } from 'micromark-extension-directive';
import { gfm } from 'micromark-extension-gfm';
import type { Block, HeldTopic } from '../../contracts/lab/index.ts';
import { heldTopic } from '../../contracts/lab/removed.ts';
import { ROUTE_PAGE } from '../../contracts/lab/reference.ts';
import { routeQuote } from '../reference/route-quote.ts';
import { LAB_ONLY_TAG } from './lab-only.ts';
import { COMMAND_LANGUAGES, machineOfBlock, machineOfInlineCode } from './machines.ts';

/** After inline code: `crictl ps`{on=worker-1}. The name may be a variable that is filled in later. */
const INLINE_MARK = /^\{on=(\$\{\w+\}|[\w.-]+)\}/;

/** The target of a link to an entry of the reference: `[YAML](reference:yaml-primer)`. */
const REFERENCE_LINK = /^reference:[\w-]+$/;

/** A link to a chapter opens its first passage in the reference, so the reader keeps their place. */
const CHAPTER_LINK = /^chapter:([\w-]+)$/;

/** What a container directive becomes: its name, attributes and inner HTML in, a block out. */
const DIRECTIVES: Readonly<
  Record<
    string,
    (attributes: Readonly<Record<string, string | null | undefined>>, html: string, index: number) => Block
  >
> = {
  task: (attributes, html) => ({ type: 'task', step: attributes['id'] ?? '', html }),
  predict: (attributes, html, index) => ({
    type: 'predict',
    id: attributes['id'] ?? `predict-${index}`,
    step: attributes['step'] ?? '',
    html,
    answer: attributes['answer'] ?? '',
    ...(attributes['point'] ? { point: attributes['point'] } : {}),
    ...((attributes['right'] ?? attributes['wrong'])
      ? { choice: choiceOf(attributes['right'], attributes['wrong']) }
      : {}),
    ...(attributes['holdsBack'] ? { holdsBack: heldTopicsIn(attributes['holdsBack']) } : {}),
  }),
  diagram: (attributes, html) => ({
    type: 'diagram',
    focus: (attributes['focus'] ?? '').split(',').filter(Boolean),
    ...(attributes['show'] ? { show: attributes['show'] } : {}),
    html,
  }),
  spoiler: (attributes, html) => ({ type: 'html', html, spoils: attributes['step'] ?? '' }),
  debrief: (_, html) => ({ type: 'debrief', html }),
  work: (_, html) => ({ type: 'aside', kind: 'work', html }),
  exam: (_, html) => ({ type: 'aside', kind: 'exam', html }),
  quiz: () => ({ type: 'quiz' }),
  drill: (attributes) => ({ type: 'drill', drill: attributes['id'] ?? '' }),
};

/**
 * A chapter's Markdown as blocks. Raw HTML in the Markdown is shown as text, so blocks hold only what Markdown makes.
 * @throws with the line when a directive is unknown
 */
export function blocksOf(markdown: string): Block[] {
  return blocksIn(read(markdown).children, markdown);
}

function blocksIn(nodes: readonly RootContent[], markdown: string): Block[] {
  const blocks: Block[] = [];
  let prose: RootContent[] = [];
  const flush = (): void => {
    if (prose.length > 0) blocks.push({ type: 'html', html: htmlOf(prose) });
    prose = [];
  };
  for (const node of nodes) {
    const source = markdown.slice(node.position?.start.offset, node.position?.end.offset);
    if (source.startsWith('<!--') && source.endsWith('-->')) continue;
    if (node.type === 'containerDirective' && node.name === 'simulator') {
      flush();
      if (node.children.some((child) => child.type === 'containerDirective' && child.name !== 'spoiler'))
        throw new Error(
          `line ${node.position?.start.line}: only text, commands, figures and spoilers can stand in :::simulator`,
        );
      blocks.push(...blocksIn(node.children, markdown).map((block) => ({ ...block, isSimulatorOnly: true })));
    } else if (node.type === 'containerDirective') {
      flush();
      for (const part of partsOf(node)) blocks.push(blockOf(part, blocks.length), ...figuresIn(part));
    } else if (isFigure(node)) {
      flush();
      blocks.push(figureOf(node));
    } else if (node.type === 'code' && COMMAND_LANGUAGES.has(node.lang ?? '')) {
      flush();
      const machine = machineOfBlock(node.value, node.meta ?? '');
      blocks.push({ type: 'command', command: node.value, language: node.lang!, machine });
    } else prose.push(node);
  }
  flush();
  return blocks;
}

/** A few sentences of Markdown that stand outside the chapter's text. */
export function htmlOfText(markdown: string): string {
  return htmlOf(read(markdown).children);
}

const INLINE_CACHE_SIZE = 2_000;
const inlineCache = new Map<string, string>();

/** One line of Markdown, without its paragraph. Cached: the view is rebuilt after every round of checks. */
export function inlineHtml(markdown: string): string {
  let html = inlineCache.get(markdown);
  if (html === undefined) {
    html = htmlOfText(markdown);
    if (html.lastIndexOf('<p>') === 0 && html.endsWith('</p>')) html = html.slice('<p>'.length, -'</p>'.length);
    if (inlineCache.size >= INLINE_CACHE_SIZE) inlineCache.clear();
    inlineCache.set(markdown, html);
  }
  return html;
}

function read(markdown: string): Root {
  return fromMarkdown(markdown, {
    extensions: [directive(), gfm(), { disable: { null: ['htmlFlow', 'htmlText'] } }],
    mdastExtensions: [directiveFromMarkdown(), gfmFromMarkdown()],
  });
}

const isFigure = (node: Nodes): node is LeafDirective => node.type === 'leafDirective' && node.name === 'figure';

function figureOf({ attributes, position }: LeafDirective): Extract<Block, { type: 'figure' }> {
  const id = attributes?.['id'] ?? '';
  const from = attributes?.['from'];
  const isName = (name: string): boolean => /^[a-z0-9][a-z0-9-]*$/.test(name);
  if (isName(id) && isName(from ?? id)) return { type: 'figure', id, ...(from && { from }) };
  throw new Error(`line ${position?.start.line}: a figure needs the name of its file, as in ::figure{#selectors}`);
}

/** A spoiler's text goes on below each of its figures. */
function partsOf(node: ContainerDirective): ContainerDirective[] {
  if (node.name !== 'spoiler') return [node];
  const { children } = node;
  const resumes = children.flatMap((child, at) =>
    at > 0 && isFigure(children[at - 1]!) && !isFigure(child) ? at : [],
  );
  return [0, ...resumes].map((start, part) => ({ ...node, children: children.slice(start, resumes[part]) }));
}

/** They follow the text of their spoiler or debrief, and are hidden with it. */
function figuresIn({ name, attributes, children }: ContainerDirective): Block[] {
  return children.filter(isFigure).map((node) => {
    if (name === 'spoiler') return { ...figureOf(node), spoils: attributes?.['step'] ?? '' };
    if (name === 'debrief') return { ...figureOf(node), isInDebrief: true };
    throw new Error(`line ${node.position?.start.line}: a figure cannot stand in :::${name}; move it out`);
  });
}

function blockOf(node: ContainerDirective, index: number): Block {
  const make = DIRECTIVES[node.name];
  if (!make)
    throw new Error(
      `line ${node.position?.start.line}: there is no :::${node.name}; known are ${Object.keys(DIRECTIVES).join(', ')}, simulator`,
    );
  try {
    return make(node.attributes ?? {}, htmlOf(node.children.filter((child) => !isFigure(child))), index);
  } catch (error) {
    throw new Error(`line ${node.position?.start.line}: ${(error as Error).message}`, { cause: error });
  }
}

/** Sorted, so that the place of an option says nothing. */
function choiceOf(
  right: string | null | undefined,
  wrong: string | null | undefined,
): { options: string[]; right: string } {
  if (!right || !wrong) throw new Error('a prediction with options needs both right="…" and wrong="… | …"');
  return { options: [right, ...wrong.split('|').map((option) => option.trim())].sort(), right };
}

function heldTopicsIn(list: string): HeldTopic[] {
  return list.split(',').map((name) => {
    const { data: topic, error } = heldTopic.safeParse(name.trim());
    if (!topic) throw new Error(`holdsBack of a prediction: ${error?.issues[0]?.message}`);
    return topic;
  });
}

const withRoute = (node: RootContent): RootContent =>
  node.type === 'leafDirective' && node.name === 'route' ? routeQuote(node) : node;

export function htmlOf(children: readonly RootContent[]): string {
  const root = { type: 'root', children: children.map(withRoute).map((child) => withParts(child)) } as Nodes;
  // withParts has left only https and `reference:`, which the library would remove.
  return toHtml(toHast(withMachines(root), { allowDangerousProtocol: true }));
}

/** Gives `data-machine` to each command block, and to inline code that is marked or is a node's command. */
function withMachines(node: Nodes, next?: Nodes, previous?: Nodes): Nodes {
  const on = (machine: string | undefined): Nodes =>
    machine === undefined ? node : { ...node, data: { hProperties: { dataMachine: machine } } };
  if (node.type === 'code' && COMMAND_LANGUAGES.has(node.lang ?? ''))
    return on(machineOfBlock(node.value, node.meta ?? ''));
  if (node.type === 'inlineCode') {
    const mark = next?.type === 'text' ? INLINE_MARK.exec(next.value)?.[1] : undefined;
    return on(mark ?? machineOfInlineCode(node.value));
  }
  if (node.type === 'text' && previous?.type === 'inlineCode')
    return { ...node, value: node.value.replace(INLINE_MARK, '') };
  if (!('children' in node)) return node;
  const children: readonly Nodes[] = node.children;
  const marked = children.map((child, index) => withMachines(child, children[index + 1], children[index - 1]));
  return { ...node, children: marked } as Nodes;
}

/** `:part[kube-scheduler]` in running text: the component's name in its own hue. A colon in other text stays a colon. */
function withParts<T extends Nodes>(node: T): T {
  const textOf = (inner: Nodes): string =>
    'value' in inner ? inner.value : 'children' in inner ? inner.children.map((child) => textOf(child)).join('') : '';
  // A chapter loads nothing, and links only to https pages and the reference.
  if (node.type === 'link' && (REFERENCE_LINK.test(node.url) || node.url === ROUTE_PAGE.clusterLink)) return node;
  if (node.type === 'link' && CHAPTER_LINK.test(node.url))
    return { ...node, url: node.url.replace(CHAPTER_LINK, 'reference:chapter/$1/0') };
  if (node.type === 'image' || node.type === 'imageReference') return { type: 'text', value: node.alt ?? '' } as T;
  if ((node.type === 'link' || node.type === 'definition') && !node.url.startsWith('https://'))
    return { type: 'text', value: textOf(node) } as T;
  if (node.type === 'textDirective') {
    const name = textOf(node);
    if (node.name === 'lab' && name)
      return {
        type: 'strong',
        children: node.children.map((child) => withParts(child)),
        data: { hName: LAB_ONLY_TAG, hProperties: { 'data-book': node.attributes?.['book'] } },
      } as unknown as T;
    if (node.name === 'part')
      return {
        type: 'strong',
        children: [{ type: 'text', value: name }],
        data: { hName: 'span', hProperties: { className: ['part'], 'data-part': name } },
      } as unknown as T;
    return { type: 'text', value: `:${node.name}${name ? `[${name}]` : ''}` } as unknown as T;
  }
  return 'children' in node
    ? ({ ...node, children: node.children.map((child) => withParts(child as Nodes)) } as T)
    : node;
}
