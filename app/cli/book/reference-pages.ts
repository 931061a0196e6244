// The reference and the glossary on the website: one page for each topic.
import {
  REFERENCE_SEARCH,
  ROUTE_PAGE,
  type ReferenceEntry,
  type ReferenceSummary,
} from '../../contracts/lab/reference.ts';
import type { SitePage } from '../../contracts/lab/site.ts';
import type { Course } from '../../course/index.ts';
import { withoutLabOnly } from '../../course/loader/lab-only.ts';
import { anchorOf } from '../../shared/book/anchors.ts';

/** Entries that get a page of their own, named after their id. */
const FEATURED = ['architecture', ROUTE_PAGE.id];
const TOPICS = 'reference.html';
const GLOSSARY = 'glossary.html';

interface ReferencePages {
  readonly featured: readonly SitePage[];
  readonly others: readonly SitePage[];
  /** @param id of anything that the search can find */
  readonly linkOf: (id: string) => string;
}

const topicFile = (section: string): string => `reference-${anchorOf(section)}.html`;
/** Terms may differ only in case, as "service" and "Service" do. */
const termAnchor = (term: string): string => term.replaceAll(/[^\w.-]+/g, '-');

function linkTo({ id, title, section, chapter, passage }: ReferenceSummary): string {
  if (chapter) return passage ? `${chapter}.html` : `${GLOSSARY}#${termAnchor(title)}`;
  return FEATURED.includes(id) ? `${id}.html` : `${topicFile(section)}#${anchorOf(id)}`;
}

const withoutWindow = (entry: ReferenceEntry): ReferenceEntry => ({
  ...entry,
  blocks: entry.blocks.map((block) => ('html' in block ? { ...block, html: withoutLabOnly(block.html) } : block)),
});

export function referencePages({ reference, glossary }: Course): ReferencePages {
  const all = reference.contents().map(({ id }) => withoutWindow(reference.entry(id)!));
  const ordinary = all.filter(({ id }) => !FEATURED.includes(id));
  const topics = [...new Set(ordinary.map(({ section }) => section))].map((title) => ({
    title,
    link: topicFile(title),
    entries: all.filter(({ section }) => section === title).map((one) => ({ title: one.title, link: linkTo(one) })),
  }));
  const terms = glossary.map((entry) => ({ ...entry, anchor: termAnchor(entry.term) }));
  return {
    featured: all.filter(({ id }) => FEATURED.includes(id)).map(entryPage),
    others: [
      {
        link: TOPICS,
        title: 'All topics',
        description: 'Short answers to look up while you work: statuses, errors, commands and manifests.',
        sections: [],
        content: { type: 'topics', topics },
      },
      ...topics.map(({ title }) => topicPage(title, ordinary)),
      {
        link: GLOSSARY,
        title: 'Glossary',
        description: 'The terms of the book, each with the chapter that introduces it.',
        sections: [],
        content: { type: 'glossary', terms },
      },
    ],
    linkOf(id) {
      // With scripts, such a link opens the search on the spot.
      if (id === REFERENCE_SEARCH) return `${TOPICS}#${REFERENCE_SEARCH}`;
      const entry = reference.entry(id);
      if (!entry) throw new Error(`A link leads to ${id}, which is neither a chapter nor in the reference.`);
      return linkTo(entry);
    },
  };
}

const entryPage = (entry: ReferenceEntry): SitePage => ({
  link: linkTo(entry),
  title: entry.title,
  description: '',
  sections: [],
  content: { type: entry.id === ROUTE_PAGE.id ? 'route' : 'entry', blocks: entry.blocks },
});

function topicPage(topic: string, all: readonly ReferenceEntry[]): SitePage {
  const entries = all
    .filter(({ section }) => section === topic)
    .map(({ id, title, blocks }) => ({ title, anchor: anchorOf(id), blocks }));
  const sections = entries.map(({ title, anchor }) => ({ title, anchor }));
  return { link: topicFile(topic), title: topic, description: '', sections, content: { type: 'entries', entries } };
}
