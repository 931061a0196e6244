// The search itself. It reads no files, because the book's website runs it in the browser.
import MiniSearch, { type SearchOptions } from 'minisearch';
import type { Heading } from '../../contracts/lab/reading.ts';
import type { ReferenceHit, ReferenceSummary } from '../../contracts/lab/reference.ts';
import { indexedTermsOf, Spelling, termOf, wordsOf } from './words.ts';

const MAX_HITS = 12;
const EXCERPT_LENGTH = 120;
const SOURCE_WEIGHTS = { reference: 1.2, glossary: 1, chapter: 1 };
const EXACT_TITLE_WEIGHT = 4;
/** What a title gains when the question has all its words. */
const WHOLE_TITLE_BONUS = 0.5;
/** A hit that scores less than this share of the best has little more than a word in common with the question. */
const LEAST_SHARE = 0.05;
/** A title with more than this share of the question's words is what was asked for. */
const TITLE_MATCH_SHARE = 0.5;
const OPTIONS: SearchOptions = {
  boost: { title: 2, subtitles: 1, keywords: 3 },
  // A low `b` does not punish a section of a chapter for being longer than a definition.
  bm25: { k: 1.2, b: 0.5, d: 0.5 },
  processTerm: termOf,
  prefix: (term) => term.length > 3,
};

const termsOf = (text: string): string[] => wordsOf(text).flatMap((word) => termOf(word) ?? []);

export interface SearchDocument extends ReferenceSummary {
  readonly source: keyof typeof SOURCE_WEIGHTS;
  readonly keywords: string;
  readonly text: string;
  /** Its subheadings and figures. */
  readonly landmarks: readonly Heading[];
}

interface IndexedDocument extends SearchDocument {
  readonly subtitles: string;
  /** Of its own title, and of each landmark's. */
  readonly titleTerms: readonly (readonly string[])[];
}

function titleWeight(title: readonly string[], asked: readonly string[]): number {
  if (title.length === 0) return 1;
  if (title.join(' ') === asked.join(' ')) return EXACT_TITLE_WEIGHT;
  const share = title.filter((term) => asked.includes(term)).length / title.length;
  return 1 + WHOLE_TITLE_BONUS * share ** 2;
}

export class Search {
  readonly #documents = new Map<string, IndexedDocument>();
  readonly #index = new MiniSearch({
    fields: ['title', 'subtitles', 'keywords', 'text'],
    tokenize: wordsOf,
    processTerm: indexedTermsOf,
  });
  #spelling: Spelling | undefined;

  constructor(documents: readonly SearchDocument[] = []) {
    for (const document of documents) this.add(document);
  }

  add(document: SearchDocument): void {
    const indexed = {
      ...document,
      subtitles: document.landmarks.map(({ title }) => title).join('\n'),
      titleTerms: [document, ...document.landmarks].map(({ title }) => termsOf(title)),
    };
    if (this.#documents.has(document.id)) this.#index.replace(indexed);
    else this.#index.add(indexed);
    this.#documents.set(document.id, indexed);
    this.#spelling = undefined;
  }

  find(query: string): ReferenceHit[] {
    const spelling = (this.#spelling ??= new Spelling(
      [...this.#documents.values()].flatMap((one) => [one.title, one.subtitles, one.keywords, one.text]),
    ));
    const question = wordsOf(query)
      .map((word) => spelling.correct(word))
      .join(' ');
    const asked = termsOf(question);
    const boostDocument = (id: string): number => {
      const { source, titleTerms } = this.#documents.get(id)!;
      return SOURCE_WEIGHTS[source] * Math.max(...titleTerms.map((title) => titleWeight(title, asked)));
    };
    // No word is required: a question, like a pasted error, has some that its answer lacks.
    const ranked = this.#index.search(question, {
      ...OPTIONS,
      boostDocument,
      boostTerm: (term) => this.#rarityOf(term),
    });
    const results = ranked.filter(({ score }) => score >= LEAST_SHARE * ranked[0]!.score);
    return results
      .slice(0, MAX_HITS)
      .map(({ id, queryTerms }) => hitIn(this.#documents.get(id as string)!, queryTerms));
  }

  /** The index judges rarity field by field, so "Pod", which nearly every text has, would count as rare in a title. */
  #rarityOf(term: string): number {
    const count = this.#index.search(term, { processTerm: (same) => same }).length;
    return Math.log(1 + this.#documents.size / (count + 1));
  }
}

/** In a chapter, a hit is the heading or figure that was asked for, or else the sentence with most of the words. */
function hitIn(document: SearchDocument, found: readonly string[]): ReferenceHit {
  const { id, title, section, chapter, passage, text, landmarks } = document;
  const hit = { id, title, section, chapter };
  if (!passage) return { ...hit, excerpt: shortened(text) };

  const shareIn = (part: string): number => {
    const terms = wordsOf(part).flatMap(indexedTermsOf);
    return found.filter((wanted) => terms.some((term) => term.startsWith(wanted))).length / found.length;
  };
  const sentence = firstBest(text.split(/(?<=[.?!:]) /), shareIn);
  const heading = firstBest([{ title, anchor: passage.anchor }, ...landmarks], (one) => shareIn(one.title));
  const excerpt = shortened(text.slice(text.indexOf(sentence)));
  if (shareIn(heading.title) > TITLE_MATCH_SHARE || shareIn(sentence) === 0)
    return { ...hit, excerpt, title: heading.title, passage: { anchor: heading.anchor } };
  return { ...hit, excerpt, passage: { ...passage, sentence } };
}

function firstBest<Item>(items: readonly Item[], score: (item: Item) => number): Item {
  const scores = items.map(score);
  return items[scores.indexOf(Math.max(...scores))]!;
}

const shortened = (text: string): string =>
  text.length <= EXCERPT_LENGTH ? text : `${text.slice(0, text.lastIndexOf(' ', EXCERPT_LENGTH))}…`;
