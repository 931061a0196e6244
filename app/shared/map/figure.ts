// Most things on the map are a figure with a few lines of text under it or beside it.
import type { Box, Size } from '../diagram/geometry.ts';
import type { Glyph, Item, TextRun } from './item.ts';
import { LINE, quiet, type Caption, type Typesetter, type Words } from './typesetter.ts';

/** Where the figure and the text stand, relative to their item. */
export interface Arrangement {
  readonly figure: Box;
  readonly text: Box;
  readonly lines: number;
  readonly alignment: 'start' | 'middle' | 'end';
}

export type Face = Required<Pick<Item, 'texts' | 'glyphs' | 'figure'>>;

const GAP = 4;
const LEAST_UPRIGHT_FIGURE = 18;
const LEAST_LABELLED_WIDTH = 40;

export function textBelow({ width, height }: Size, lines: number, largest: number): Arrangement {
  const side = 2 * Math.floor(Math.min(largest, width - 2 * GAP, height - lines * LINE - GAP) / 2);
  const y = side + GAP;
  return {
    figure: { x: Math.floor((width - side) / 2), y: 2, width: side, height: side },
    text: { x: 0, y, width, height: height - y },
    lines: Math.floor((height - y) / LINE),
    alignment: 'middle',
  };
}

/** @param alignment `end` puts the figure on the right */
export function textBeside(
  { width, height }: Size,
  largest: number,
  alignment: 'start' | 'end' = 'start',
): Arrangement {
  const side = Math.min(largest, height - 2);
  const isFirst = alignment === 'start';
  return {
    figure: { x: isFirst ? 1 : width - side - 1, y: Math.floor((height - side) / 2), width: side, height: side },
    text: { x: isFirst ? side + GAP + 1 : 0, y: 0, width: width - side - GAP - 1, height },
    lines: Math.floor(height / LINE),
    alignment,
  };
}

/** With up to `lines` under the figure, or else beside it, or else the figure alone. */
export function arrange(size: Size, lines: number, largest: number): Arrangement {
  const { width, height } = size;
  if (width < LEAST_LABELLED_WIDTH || height < LINE) {
    const side = Math.min(width, height, largest);
    const figure = { x: (width - side) / 2, y: (height - side) / 2, width: side, height: side };
    return { figure, text: figure, lines: 0, alignment: 'middle' };
  }
  const below = Math.min(lines, Math.floor((height - LEAST_UPRIGHT_FIGURE - GAP) / LINE));
  return below > 0 ? textBelow(size, below, largest) : textBeside(size, 16);
}

const lettersOf = (words: readonly Words[]): string => words.map(({ text }) => text.replaceAll(' ', '')).join('');

/** The lines of one item, filled from the top. */
export class TextBlock {
  readonly #arrangement: Arrangement;
  readonly #type: Typesetter;
  readonly #runs: TextRun[] = [];
  #used = 0;

  constructor(arrangement: Arrangement, type: Typesetter) {
    this.#arrangement = arrangement;
    this.#type = type;
  }

  get freeLines(): number {
    return this.#arrangement.lines - this.#used;
  }

  /** Adds the first choice that fits on one line. */
  line(choices: readonly (readonly Words[])[]): void {
    if (this.freeLines > 0) this.#add(this.#type.line(choices, this.#span(), this.#arrangement.alignment), 1);
  }

  /** Adds the first choice that fits whole. */
  wrap(choices: readonly Words[], mostLines = 2): void {
    for (const words of choices) {
      const runs = this.#type.paragraph([words], this.#span(), this.#arrangement.alignment);
      const isWhole = runs.length > 0 && lettersOf(runs) === lettersOf([words]);
      if (isWhole && runs.length <= Math.min(mostLines, this.freeLines)) return this.#add(runs, runs.length);
    }
  }

  caption({ wordings, tone, isBrief }: Caption, mostLines?: number): void {
    const choices = wordings.map((text) => quiet(text, tone));
    const { freeLines } = this;
    if (isBrief) this.wrap(choices, 1);
    if (freeLines === this.freeLines) this.wrap(choices, mostLines);
  }

  /** Text beside a figure is centred on it. */
  face(glyph: Omit<Glyph, keyof Box>): Face {
    const { figure, text, alignment } = this.#arrangement;
    const shift = alignment === 'middle' ? 0 : Math.floor((text.height - this.#used * LINE) / 2);
    return {
      figure,
      glyphs: [{ ...glyph, ...figure }],
      texts: this.#runs.map((run) => ({ ...run, y: run.y + shift })),
    };
  }

  #span(): Box {
    const { text } = this.#arrangement;
    return { ...text, y: text.y + this.#used * LINE };
  }

  #add(runs: readonly TextRun[], lines: number): void {
    this.#runs.push(...runs);
    if (runs.length > 0) this.#used += lines;
  }
}

/** The mark of a state, on the upper right of a figure. */
export function badgeOn(figure: Box, state: Glyph['state']): Glyph {
  const side = figure.width >= 44 ? 18 : figure.width >= 24 ? 13 : 10;
  const inset = Math.max(0, Math.round(figure.width / 7 - side / 2));
  return {
    kind: 'health',
    state,
    x: figure.x + figure.width - side - inset + 2,
    y: figure.y + inset,
    width: side,
    height: side,
  };
}
