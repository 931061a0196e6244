import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { ANY_NODE, type Block, type GlossaryEntry } from '../../contracts/lab/index.ts';
import type { Heading } from '../../contracts/lab/reading.ts';
import { passageId, ROUTE_PAGE, type DocsLink, type ReferenceEntry } from '../../contracts/lab/reference.ts';
import { STARTERS } from '../../manifest/starters.ts';
import { anchorOf, figureAnchor, SUMMARY_TITLE } from '../../shared/book/anchors.ts';
import { withoutFolded } from '../../shared/book/quoted-route.ts';
import { figureTitle, folderOfFigure } from '../figures/figures.ts';
import { withoutLabOnly } from '../loader/lab-only.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { blocksOf, htmlOf } from '../loader/text.ts';
import { routeSides } from './route-page.ts';

/** Something that the search can find. */
export interface ReferenceDocument extends ReferenceEntry {
  readonly source: 'reference' | 'glossary' | 'chapter';
  /** Further ids by which it is opened. */
  readonly aliases?: readonly string[];
  /** What people type when they look for it. */
  readonly keywords?: string;
  /** Of the chapter whose figures it shows. */
  readonly folder?: string;
}

/** `## Title`, then `<!-- id other-ids | keywords -->`, then the text. */
const ENTRY = /^## (.+)\n<!-- (.+?) \| (.*) -->\n([^]*?)(?=^## |(?![^]))/gm;

/** The pages in `labs/reference`, each a section with its entries. */
export function* writtenEntries(root: string): Generator<ReferenceDocument> {
  const folder = path.join(root, 'reference');
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.md')) : [];
  for (const name of names.sort()) {
    const text = readFileSync(path.join(folder, name), 'utf8').replaceAll('\r\n', '\n');
    const section = /^# (.+)/.exec(text)?.[1] ?? name;
    for (const [, title = '', ids = '', keywords, body = ''] of text.matchAll(ENTRY)) {
      const [id = '', ...aliases] = ids.split(' ');
      yield {
        source: 'reference',
        id,
        aliases: [...aliases, passageId('reference', title)],
        title,
        section,
        keywords,
        blocks: blocksOf(body).flatMap(oneCommandEach),
      };
    }
  }
}

/** A written entry has no figures of its own, and shows those of one chapter. */
export function withFigureFolder(entry: ReferenceDocument, chapters: readonly LoadedChapter[]): ReferenceDocument {
  const figure = entry.blocks.find((block) => block.type === 'figure');
  const owner =
    figure &&
    chapters.find(({ blocks }) => blocks.some((one) => one.type === 'figure' && !one.from && one.id === figure.id));
  return owner ? { ...entry, folder: owner.folder } : entry;
}

/** So that a click types one command. */
function oneCommandEach(block: Block): Block[] {
  return block.type === 'command' ? block.command.split('\n').map((command) => ({ ...block, command })) : [block];
}

export const routeEntry = (): ReferenceDocument => ({
  id: ROUTE_PAGE.id,
  title: ROUTE_PAGE.title,
  source: 'reference',
  section: 'How a cluster is built',
  keywords: 'troubleshoot checklist method incident diagnose',
  blocks: routeSides().map((side) => ({ type: 'html', html: htmlOf([side]) })),
});

export function manifestEntries(): ReferenceDocument[] {
  return Object.entries(STARTERS).map(([kind, text]) => ({
    source: 'reference',
    id: `manifest/${kind}`,
    title: `${kind} manifest`,
    section: 'Manifests',
    keywords: 'yaml example sample template',
    blocks: blocksOf(`\`\`\`yaml\n${text}\`\`\``),
  }));
}

export function glossaryEntries(glossary: readonly GlossaryEntry[]): ReferenceDocument[] {
  return glossary.map(({ term, also, definition, chapter }) => ({
    source: 'glossary',
    id: `term/${chapter}/${term}`,
    title: term,
    section: 'Glossary',
    chapter,
    keywords: also.join(' '),
    blocks: blocksOf(definition.replaceAll(/[*_<[\\`]/g, '\\$&')),
  }));
}

const ENTITIES: Readonly<Record<string, string>> = { '&#x3C;': '<', '&#x26;': '&' };

export function plainText(blocks: readonly Block[]): string {
  const texts = blocks.map((block) => (block.type === 'command' ? block.command : 'html' in block ? block.html : ''));
  return withoutFolded(texts.join(' '))
    .replaceAll(/<\/?[a-z][^>]*>/g, '')
    .replaceAll(/&#x\w+;/g, (entity) => ENTITIES[entity] ?? ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** A variable has a value only in an open chapter. Here it reads as a placeholder, and names no particular node. */
function withoutVariables(blocks: readonly Block[]): Block[] {
  const text = JSON.stringify(blocks)
    .replaceAll(/(?<="machine":"|data-machine=\\")\$\{\w+\}/g, ANY_NODE)
    .replaceAll(/\$\{([A-Z_\d]+)\}/g, '$1');
  return JSON.parse(text) as Block[];
}

/** A chapter's text by heading, without its tasks and answers. */
export function chapterSections({ chapter, blocks, folder }: LoadedChapter): ReferenceDocument[] {
  const summaryTitle = `Summary: ${chapter.title}`;
  const sections = [{ title: chapter.title, blocks: [] as Block[] }];
  for (const block of blocks) {
    if (block.type === 'debrief') sections.push({ title: summaryTitle, blocks: [] });
    if (block.type === 'command' || block.type === 'figure') sections.at(-1)!.blocks.push(block);
    if (block.type === 'debrief' || block.type === 'aside')
      sections.at(-1)!.blocks.push({ type: 'html', html: block.html });
    if (block.type !== 'html') continue;
    for (const [index, html] of withoutLabOnly(block.html)
      .split(/<h2>(.*?)<\/h2>/)
      .entries()) {
      if (index % 2 === 1) sections.push({ title: plainText([{ type: 'html', html }]), blocks: [] });
      else if (html.trim()) sections.at(-1)!.blocks.push({ type: 'html', html });
    }
  }
  const about = [chapter.summary, ...chapter.objectives].join(' ');
  return sections
    .map((section, index): ReferenceDocument => ({
      ...section,
      blocks: withoutVariables(section.blocks),
      source: 'chapter',
      id: `chapter/${chapter.id}/${index}`,
      aliases: [passageId(chapter.id, section.title)],
      section: `Chapter: ${chapter.title}`,
      chapter: chapter.id,
      passage: index === 0 ? {} : { anchor: anchorOf(section.title === summaryTitle ? SUMMARY_TITLE : section.title) },
      folder,
      keywords: index === 0 ? about : '',
    }))
    .filter((section) => section.blocks.length > 0);
}

/** The subheadings and figures of a document, which are found by their titles. */
export function landmarksOf({ blocks, folder }: ReferenceDocument): Heading[] {
  return blocks.flatMap((block) => {
    if (block.type === 'figure' && folder)
      return { title: figureTitle(folderOfFigure(folder, block), block.id), anchor: figureAnchor(block.id) };
    const subheadings = block.type === 'html' ? (block.html.match(/<h3>.*?<\/h3>/g) ?? []) : [];
    return subheadings
      .map((html) => plainText([{ type: 'html', html }]))
      .map((title) => ({ title, anchor: anchorOf(title) }));
  });
}

/** `labs/reference/links.yaml`, by chapter id. */
export function docsLinks(root: string): Map<string, DocsLink[]> {
  const file = path.join(root, 'reference/links.yaml');
  const pages = existsSync(file) ? (parse(readFileSync(file, 'utf8')) as Record<string, Record<string, string>>) : {};
  return new Map(
    Object.entries(pages).map(([chapter, links]) => [
      chapter,
      Object.entries(links).map(([title, page]) => ({ title, url: `https://kubernetes.io/docs/${page}/` })),
    ]),
  );
}
