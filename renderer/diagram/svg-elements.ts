import type { Element, ElementContent } from 'hast';
import type { Box, MeasureText, TextStyle } from './geometry.ts';

type Properties = Readonly<Record<string, string | number | undefined>>;
export type Child = ElementContent | false | undefined;

const FONT_SIZES: Readonly<Record<TextStyle, number>> = { title: 12, name: 12, caption: 11 };
const FONT_WEIGHTS: Readonly<Record<TextStyle, number>> = { title: 600, name: 500, caption: 400 };

export function element(tagName: string, properties: Properties, ...children: readonly Child[]): Element {
  return {
    type: 'element',
    tagName,
    properties: properties as Element['properties'],
    children: children.filter((child) => !!child),
  };
}

/** XML cannot hold control characters, not even as references. */
export const textNode = (value: string): ElementContent => ({ type: 'text', value: value.replaceAll(/\p{Cc}/gu, ' ') });

export function rectangle({ x, y, width, height }: Box, paint: Properties, radius = 6): Element {
  const [left, top, wide, high] = [x, y, width, height].map(Math.round);
  return element('rect', { x: left, y: top, width: wide, height: high, rx: radius, ...paint });
}

export interface Line {
  readonly text: string;
  readonly style: TextStyle;
  readonly fill: string;
}

/** Lines of text in the vertical middle of a box. Those that are too wide are cut, and those too many left out. */
export function textIn(box: Box, lines: readonly Line[], align: 'start' | 'middle', measure: MeasureText): Element[] {
  const shown = lines.filter(({ text }) => text).slice(0, Math.max(1, Math.floor(box.height / 15)));
  const padding = align === 'start' ? 8 : 3;
  return shown.map(({ text, style, fill }, index) => {
    let fitting = text;
    while (fitting.length > 2 && measure(fitting, style) > box.width - padding - 3)
      fitting = `${fitting.slice(0, -2)}…`;
    const x = Math.round(box.x + (align === 'start' ? padding : box.width / 2));
    const y = Math.round(box.y + box.height / 2 + (index - (shown.length - 1) / 2) * 15 + 4);
    const font = { fontSize: FONT_SIZES[style], fontWeight: FONT_WEIGHTS[style] };
    return element('text', { x, y, fill, textAnchor: align, ...font }, textNode(fitting));
  });
}
