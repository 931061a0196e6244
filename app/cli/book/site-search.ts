// Runs in the browser. It is bundled apart, and loaded when a reader first searches.
import type { PageLink, SiteSearch } from '../../contracts/lab/site.ts';
import { Search, type SearchDocument } from '../../course/reference/search.ts';
import { termOf, wordsOf } from '../../course/reference/words.ts';

export interface LinkedDocument extends SearchDocument {
  readonly link: string;
}

/** A page that is no text to search in, such as a plan. It is found by name: the index drops words like "what if". */
export interface NamedPage extends PageLink {
  readonly section: string;
  readonly excerpt: string;
  readonly names: readonly string[];
}

/** "CKA study plan" asks for the plan. A longer question that has its name asks for something else. */
const MOST_OTHER_WORDS = 2;

function isAskedFor({ names }: NamedPage, query: string): boolean {
  const asked = wordsOf(query.toLowerCase());
  return names.some((name) => {
    const words = wordsOf(name.toLowerCase());
    const others = asked.filter((word) => !words.includes(word) && termOf(word));
    // "What if etcd stops" is a question, although it begins with a page's name.
    const allowed = words.some((word) => termOf(word)) ? MOST_OTHER_WORDS : 0;
    return words.every((word) => asked.includes(word)) && others.length <= allowed;
  });
}

/** @public */
export function siteSearch(documents: readonly LinkedDocument[], pages: readonly NamedPage[]): SiteSearch {
  const search = new Search(documents);
  const links = new Map(documents.map(({ id, link }) => [id, link]));
  return (query) => [
    ...pages.filter((page) => isAskedFor(page, query)).map((page) => ({ ...page, id: page.link })),
    ...search.find(query).map((hit) => {
      const { anchor, sentence } = hit.passage ?? {};
      const parts = [links.get(hit.id), sentence && `?at=${encodeURIComponent(sentence)}`, anchor && `#${anchor}`];
      return { ...hit, link: parts.join('') };
    }),
  ];
}
