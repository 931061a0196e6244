// The arrows from a beat's cause to its effects.
import { bottom, center, clamp, right, type Box } from '../../diagram/geometry.ts';

/** More arrows than this hide what they point at. Every effect is ringed anyway. */
const MAX_ARROWS = 4;

/** SVG path data. Boxes in the same column get no arrow, and those on one line share one. */
export function arrowsBetween(cause: Box, effects: readonly Box[]): string[] {
  const paths = effects.flatMap((effect) => {
    const isRightwards = right(cause) <= effect.x;
    if (!isRightwards && cause.x < right(effect)) return [];
    const endY = Math.round(center(effect).y);
    const startY = Math.round(clamp(endY, cause.y + Math.min(12, cause.height / 2), bottom(cause) - 12));
    const [startX, endX] = isRightwards ? [right(cause), effect.x - 2] : [cause.x, right(effect) + 2];
    const middle = (startX + endX) / 2;
    return [`M${startX} ${startY}C${middle} ${startY} ${middle} ${endY} ${endX} ${endY}`];
  });
  return [...new Set(paths)].slice(0, MAX_ARROWS);
}
