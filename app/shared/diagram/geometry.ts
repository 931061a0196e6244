export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Size {
  readonly width: number;
  readonly height: number;
}
export interface Box extends Point, Size {}

export type TextStyle = 'heading' | 'title' | 'label' | 'name' | 'caption';
/** The width of a text in pixels. */
export type MeasureText = (text: string, style: TextStyle) => number;

export const right = (box: Box): number => box.x + box.width;
export const bottom = (box: Box): number => box.y + box.height;
export const center = (box: Box): Point => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 });
export const clamp = (value: number, min: number, max: number): number => Math.min(Math.max(value, min), max);
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Inline style for an absolutely positioned element. */
export function boxStyle({ x, y, width, height }: Box): string {
  return `left:${Math.round(x)}px;top:${Math.round(y)}px;width:${Math.round(width)}px;height:${Math.round(height)}px`;
}

/** The point at a fraction, 0 to 1, of a polyline's length. */
export function pointAlong(points: readonly Point[], fraction: number): Point {
  const lengths = points.slice(1).map((point, index) => distance(points[index]!, point));
  let remaining = fraction * sum(lengths);
  for (const [index, length] of lengths.entries()) {
    if (remaining <= length) return towards(points[index]!, points[index + 1]!, remaining);
    remaining -= length;
  }
  return points.at(-1)!;
}

/** SVG path data for a polyline with rounded corners. */
export function roundedPath(points: readonly Point[], radius = 6): string {
  const commands = points.map((point, index) => {
    const previous = points[index - 1];
    const next = points[index + 1];
    if (!previous || !next) return `${previous ? 'L' : 'M'}${point.x} ${point.y}`;
    const entry = towards(point, previous, Math.min(radius, distance(point, previous) / 2));
    const exit = towards(point, next, Math.min(radius, distance(point, next) / 2));
    return `L${entry.x} ${entry.y}Q${point.x} ${point.y} ${exit.x} ${exit.y}`;
  });
  return commands.join('');
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function towards(from: Point, to: Point, length: number): Point {
  const fraction = length / (distance(from, to) || 1);
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

/** The area that two boxes share. */
export function sharedArea(a: Box, b: Box): number {
  const width = Math.min(right(a), right(b)) - Math.max(a.x, b.x);
  const height = Math.min(bottom(a), bottom(b)) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}

/** A negative margin shrinks the box. */
export function grown({ x, y, width, height }: Box, margin: number): Box {
  return { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
}
