import { createSubscriber } from 'svelte/reactivity';
import type { MeasureText, TextStyle } from '../../app/shared/diagram/geometry.ts';

const FAMILY = '"Inter Variable", system-ui, sans-serif';
/** The same as `.view-title` and its siblings in views.css. */
const FONTS: Readonly<Record<TextStyle, string>> = {
  heading: `600 13px ${FAMILY}`,
  label: `600 11px ${FAMILY}`,
  title: `600 12px ${FAMILY}`,
  name: `500 12px ${FAMILY}`,
  caption: `400 11px ${FAMILY}`,
};
const MAX_CACHED = 10_000;

const widths = new Map<string, number>();
const context = document.createElement('canvas').getContext('2d')!;
context.textRendering = 'geometricPrecision';
document.fonts.addEventListener('loadingdone', () => widths.clear());

const trackFonts = createSubscriber((update) => {
  document.fonts.addEventListener('loadingdone', update);
  return () => document.fonts.removeEventListener('loadingdone', update);
});

/** Call it inside `$derived`: the layout then runs again once the bundled font has loaded. */
export function textMeasurer(): MeasureText {
  trackFonts();
  return measureText;
}

function measureText(text: string, style: TextStyle): number {
  const key = `${style} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    if (widths.size >= MAX_CACHED) widths.clear();
    context.font = FONTS[style];
    width = Math.ceil(context.measureText(text).width) + 1;
    widths.set(key, width);
  }
  return width;
}
