import { sum, type MeasureText, type TextStyle } from '../diagram/geometry.ts';
import type { TextRun, Tone } from './item.ts';

export const LINE = 14;
const WORD_GAP = 4;

export type Words = Pick<TextRun, 'text' | 'style' | 'tone'>;

/** One statement in several lengths, the longest first. */
export interface Caption {
  readonly wordings: readonly string[];
  readonly tone: Tone;
  /** It takes a shorter wording before a second line. */
  readonly isBrief?: boolean;
}

interface Span {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

type Alignment = 'start' | 'middle' | 'end';
const SHARE_BEFORE: Readonly<Record<Alignment, number>> = { start: 0, middle: 0.5, end: 1 };

export const heading = (text: string, tone: Tone = 'ink'): Words => ({ text, style: 'heading', tone });
export const label = (text: string, tone: Tone = 'hue'): Words => ({ text, style: 'label', tone });
export const strong = (text: string, tone: Tone = 'ink'): Words => ({ text, style: 'title', tone });
export const quiet = (text: string, tone: Tone = 'muted'): Words => ({ text, style: 'caption', tone });

const LETTER_WIDTH: Readonly<Record<TextStyle, number>> = {
  heading: 7.2,
  title: 6.6,
  name: 6.6,
  label: 5.9,
  caption: 5.6,
};
/** After a hyphen or a colon, in the middle of an address, and between the parts of `CrashLoopBackOff`. */
const BREAK_IN_WORD = /(?<=[-:/=])|(?<=[a-z])(?=[A-Z](?!ff))|(?<=^\d+\.\d+\.)/;

/** About as wide as Inter, for where there is no window to measure in. */
export const estimateText: MeasureText = (text, style) => Math.ceil(text.length * LETTER_WIDTH[style]);

/** Sets text so that it fits. Text never shrinks: it takes a shorter wording, or is left out. */
export class Typesetter {
  readonly #measure: MeasureText;

  constructor(measure: MeasureText) {
    this.#measure = measure;
  }

  width(...words: readonly Words[]): number {
    const widths = words.filter(({ text }) => text).map(({ text, style }) => this.#measure(text, style) + WORD_GAP);
    return Math.max(0, sum(widths) - WORD_GAP);
  }

  /** The first of the choices that fits, or nothing. */
  line(choices: readonly (readonly Words[])[], span: Span, alignment: Alignment = 'start'): TextRun[] {
    const words = choices.find((choice) => this.width(...choice) <= span.width) ?? [];
    let x = span.x + (span.width - this.width(...words)) * SHARE_BEFORE[alignment];
    return words
      .filter(({ text }) => text)
      .map((word) => {
        const run = { ...word, x: Math.floor(x), y: Math.floor(span.y), width: this.width(word), height: LINE };
        x += run.width + WORD_GAP;
        return run;
      });
  }

  caption({ wordings, tone }: Caption, span: Span, alignment?: Alignment): TextRun[] {
    return this.line(
      wordings.map((text) => [quiet(text, tone)]),
      span,
      alignment,
    );
  }

  /** A name that is too long loses its middle, because names differ at their ends. */
  shortened(name: string, width: number, style: TextStyle = 'title'): string {
    if (this.#measure(name, style) <= width) return name;
    for (let kept = Math.min(name.length - 1, Math.floor(width / 4)); kept > 2; kept--) {
      const end = Math.floor(kept / 3);
      const short = `${name.slice(0, kept - end)}…${name.slice(-end)}`;
      if (this.#measure(short, style) <= width) return short;
    }
    return '';
  }

  /** Each of the texts begins a new line, and takes as many as it needs. */
  paragraph(texts: readonly Words[], span: Span, alignment?: Alignment): TextRun[] {
    const lines = texts.flatMap((words) => this.#wrap(words, span.width));
    return lines.flatMap((words, index) => this.line([[words]], { ...span, y: span.y + index * LINE }, alignment));
  }

  #wrap(words: Words, width: number): Words[] {
    const lines: string[] = [];
    for (const word of words.text.split(' ').filter(Boolean)) {
      const parts = this.#measure(word, words.style) <= width ? [word] : word.split(BREAK_IN_WORD);
      for (const [index, part] of parts.entries()) {
        const joined = `${lines.at(-1)}${index === 0 ? ' ' : ''}${part}`;
        if (lines.length > 0 && this.#measure(joined, words.style) <= width) lines[lines.length - 1] = joined;
        else lines.push(this.shortened(part, width, words.style));
      }
    }
    return lines.map((text) => ({ ...words, text }));
  }
}
