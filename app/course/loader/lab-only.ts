// `:lab[Press **Replay**.]` marks words about the app's window. A reader of the book has no such window.
export const LAB_ONLY_TAG = 'lab-only';

const MARKED = /<lab-only[^]*?<\/lab-only>/g;
/** What is left of a paragraph or a list item that was all marked. */
const EMPTIED = /<(p|li)> *<\/\1>/g;

export const withoutLabOnly = (html: string): string => html.replaceAll(MARKED, '').replaceAll(EMPTIED, '').trim();

/** Cuts after each paragraph with `:lab[…]{book=CHAPTER/FIGURE}`. In the book, that figure stands in for the window. */
export function splitAtStandIns(html: string): { html: string; standIn?: { chapter: string; figure: string } }[] {
  const found = /<lab-only data-book="([\w-]+)\/([\w-]+)"[^]*?(<\/p>|$)/.exec(html);
  if (!found) return [{ html }];
  const end = found.index + found[0].length;
  return [
    { html: html.slice(0, end), standIn: { chapter: found[1]!, figure: found[2]! } },
    ...splitAtStandIns(html.slice(end)),
  ];
}
