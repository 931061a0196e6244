// Goes to a place in a long text, and says where its reader is.
import type { Passage } from '../../../app/contracts/lab/reading.ts';
import { foldAround, matchesIn } from './matches.ts';

/** The eye rests about this far down the window. */
const READING_LINE = 0.3;
const HEADING_MARGIN = 64;
const FEWEST_WORDS = 3;

/** The names are styled in `base.css`. An older browser shows no marks. */
export function highlight(name: 'matches' | 'match', ranges: readonly Range[]): void {
  if ('Highlight' in globalThis) CSS.highlights.set(name, new Highlight(...ranges));
}

function scrollerAround({ parentElement: parent }: Node): Element {
  if (!parent) return document.documentElement;
  return getComputedStyle(parent).overflowY === 'auto' ? parent : scrollerAround(parent);
}

/** Unfolds it and scrolls to it. `scrollIntoView` would also move the panes around the text. */
export function reveal(target: Range | Element): void {
  const node = target instanceof Range ? target.startContainer : target;
  for (let fold = foldAround(node); fold; fold = foldAround(node)) fold.open = true;
  const scroller = scrollerAround(node);
  const top = target.getBoundingClientRect().top - Math.max(0, scroller.getBoundingClientRect().top);
  scroller.scrollTop += top - (target instanceof Range ? scroller.clientHeight * READING_LINE : HEADING_MARGIN);
  // Only output that is not wrapped scrolls sideways.
  if (target instanceof Range)
    scroller.scrollLeft +=
      target.getBoundingClientRect().right - scroller.getBoundingClientRect().right + HEADING_MARGIN;
}

/** The search's text lacks exercises and has placeholders, so only the start of its sentence may be on the page. */
function findSentence(root: HTMLElement, sentence: string, after: Element | undefined): Range | undefined {
  const words = sentence.split(' ');
  for (let length = words.length; length >= Math.min(FEWEST_WORDS, words.length); length = Math.floor(length * 0.7)) {
    const ranges = matchesIn(root, words.slice(0, length).join(' '));
    const found = ranges.find((range) => !after || range.comparePoint(after, 0) <= 0);
    if (found) return found;
  }
  return undefined;
}

export function showPassage(root: HTMLElement, { anchor, sentence }: Passage): void {
  const heading = [...root.querySelectorAll<HTMLElement>('[id]')].find(({ id }) => id === anchor);
  const match = sentence ? findSentence(root, sentence, heading) : undefined;
  highlight('match', match ? [match] : []);
  const target = match ?? heading;
  if (target) reveal(target);
  // Tab and a screen reader go on from there.
  heading?.setAttribute('tabindex', '-1');
  heading?.focus({ preventScroll: true });
}

/** That of the section which is being read. */
export const headingInView = (root: HTMLElement): HTMLElement | undefined =>
  [...root.querySelectorAll<HTMLElement>('h2:not(header *)')].findLast(
    (heading) => !foldAround(heading) && heading.getBoundingClientRect().top < innerHeight * READING_LINE,
  );
