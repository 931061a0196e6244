// The ids of places in a page. The reader, the search and the lesson must agree on them.

export const QUIZ_TITLE = 'Check your understanding';
export const SUMMARY_TITLE = 'What to remember';

export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/['’]/g, '')
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('-') ?? 'section';

export const figureAnchor = (id: string): string => `figure-${id}`;

/** The target of a link to a chapter, as its Markdown is rendered. */
export const chapterLink = (id: string): string => `reference:chapter/${id}/0`;

export const linkedChapter = (link: string): string | undefined => /^reference:chapter\/([^/]+)/.exec(link)?.[1];

/** A link to a chapter may end with an anchor. */
export const linkedAnchor = (link: string): string | undefined => link.split('#')[1];

/** The recordings of What if. In the app, outside the reader, a link to it starts a round. */
export const WHAT_IF_PAGE = {
  link: 'what-if.html',
  title: 'What if',
  description: 'Say what a cluster will do in a situation that no chapter has shown, and then see what it did.',
};
