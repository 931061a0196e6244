import type { Beat } from '../../../app/contracts/explain/beat.ts';

const LOOK_MS = 1_200;
const WORD_MS = 200;
const LONGEST_MS = 6_000;

/** Time to read a sentence and look at the picture. */
export const readingTime = (sentence: string): number =>
  Math.min(LONGEST_MS, LOOK_MS + WORD_MS * sentence.split(' ').length);

/** Tells one journey once, in its order, however fast it happens and grows. */
export class Reading {
  /** The ids of the beats that were told. */
  readonly #beats = new Set<number>();
  #frame = -1;

  get hasBegun(): boolean {
    return this.#beats.size > 0 || this.#frame >= 0;
  }

  /** A beat that arrives before one that was told is left out, because the picture must not go back. */
  nextBeat(beats: readonly Beat[]): Beat | undefined {
    const beat = beats[beats.findLastIndex(({ id }) => this.#beats.has(id)) + 1];
    if (beat) this.#beats.add(beat.id);
    return beat;
  }

  /** @param stops the positions of the frames that are worth telling */
  nextFrame(stops: readonly number[]): number | undefined {
    const frame = stops.find((stop) => stop > this.#frame);
    this.#frame = frame ?? this.#frame;
    return frame;
  }
}
