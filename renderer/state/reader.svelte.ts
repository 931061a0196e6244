import type { Passage } from '../../app/contracts/lab/reading.ts';
import { screenChoice } from './cancellation.ts';

/** What the reader shows. It covers Home or the open workspace, which go on as they were. */
class ReaderState {
  place = $state.raw<{ readonly chapter: string; readonly passage: Passage }>();
  /** It holds from one chapter to the next. */
  unfoldsAll = $state(false);
  #lastChapter: string | undefined;

  open(chapter: string, passage: Passage = {}): void {
    screenChoice.begin();
    this.place = { chapter, passage };
    this.#lastChapter = chapter;
  }

  /** Opens the chapter that was read last since the app started, or else this one. */
  resume(otherwise: string): void {
    this.open(this.#lastChapter ?? otherwise);
  }

  close(): void {
    this.place = undefined;
  }
}

export const reader = new ReaderState();
