// Outlines in a square of 100 by 100.
import { roundedPath, type Point } from '../../app/shared/diagram/geometry.ts';

/** @param turns clockwise from the top */
function onCircle(turns: number, radius: number, centerY = 50): Point {
  const angle = 2 * Math.PI * turns;
  return { x: 50 + radius * Math.sin(angle), y: centerY - radius * Math.cos(angle) };
}

const corners = Array.from({ length: 7 }, (_, index) => onCircle((index + 4) / 7, 51, 52));
const base = { x: 50, y: corners[0]!.y };

export const HEPTAGON = `${roundedPath([base, ...corners, base], 6).replaceAll(/(\.\d)\d+/g, '$1')}z`;

/** Each state has its own shape, so that none depends on colour. */
export const MARKS: Readonly<Record<string, string>> = {
  ready: 'M30 52l14 14l26 -30',
  done: 'M30 52l14 14l26 -30',
  waiting: 'M50 28V52l16 10',
  warning: 'M50 27v26M50 72v1',
  failed: 'M34 34l32 32m0 -32l-32 32',
};

const BRICKS = 16;
/** Requests come in at the top, and leave on the right. */
const GATES = { in: [BRICKS - 1, 0], out: [BRICKS / 4 - 1, BRICKS / 4] };

/** A ring of bricks, without those where it has an opening. */
export function wallPath(openings: readonly (keyof typeof GATES)[]): string {
  const missing = openings.flatMap((side) => GATES[side]);
  const bricks = Array.from({ length: BRICKS }, (_, index) => index).filter((index) => !missing.includes(index));
  return bricks.map((index) => roundedPath([0.07, 0.93].map((part) => onCircle((index + part) / BRICKS, 46)))).join('');
}
