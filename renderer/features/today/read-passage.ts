import type { Pair } from '../../../app/contracts/practice/index.ts';
import { anchorOf } from '../../../app/shared/book/anchors.ts';
import { reader } from '../../state/reader.svelte.ts';

/** In the book, because the reference leaves out what a chapter explains only after a step. */
export function readPassage({ chapter, section }: Pair): void {
  reader.open(chapter, { anchor: anchorOf(section) });
}
