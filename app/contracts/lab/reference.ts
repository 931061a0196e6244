import type { Passage } from './reading.ts';
import type { Block } from './view.ts';

export interface ReferenceSummary {
  readonly id: string;
  readonly title: string;
  /** `Pod statuses`, `Glossary`, or the chapter that it is a section of. */
  readonly section: string;
  /** Set for a chapter's section and a glossary term. */
  readonly chapter?: string | undefined;
  /** Set for a chapter's section: where it is in the reader. For a hit, that is where the match is. */
  readonly passage?: Passage | undefined;
}

export interface ReferenceHit extends ReferenceSummary {
  /** Plain text. */
  readonly excerpt: string;
}

export interface ReferenceEntry extends ReferenceSummary {
  readonly blocks: readonly Block[];
}

/** The entry with the course's method of finding a fault. It is laid out as a sheet, and can be printed. */
export const ROUTE_PAGE = {
  id: 'troubleshooting',
  title: 'Troubleshooting in five questions',
  /** Leads from its first side to its second. */
  clusterLink: '#for-the-cluster',
} as const;

/** A link to `reference:search` opens the search instead of an entry. */
export const REFERENCE_SEARCH = 'search';

export interface DocsLink {
  readonly title: string;
  readonly url: string;
}

/** The passages that teach a task. By heading: the id of a chapter, `reference`, or the https address of a page. */
export type Sections = Readonly<Record<string, string>>;

export const isPage = (place: string): boolean => place.startsWith('https://');

/** Opens an entry by its heading, which unlike the number of a chapter's section outlasts changes to the text. */
export const passageId = (place: string, heading: string): string => `${place}#${heading.replaceAll('`', '')}`;
