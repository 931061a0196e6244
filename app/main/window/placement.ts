import { readFileSync } from 'node:fs';
import * as z from 'zod';

const rectangle = z.object({ x: z.int(), y: z.int(), width: z.int().positive(), height: z.int().positive() });
const placement = z.object({
  bounds: rectangle,
  maximized: z.boolean(),
  zoomLevel: z.number().min(-8).max(9).catch(0),
});

type Rectangle = z.infer<typeof rectangle>;
export type Placement = z.infer<typeof placement>;

const DEFAULT_SIZE = { width: 1440, height: 900 };
/** 1366×768 at 125 % leaves about 560 rows of pixels above the taskbar. */
const MINIMUM_SIZE = { width: 900, height: 540 };

export function readPlacement(file: string): Placement | undefined {
  try {
    return placement.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return undefined;
  }
}

/** Keeps the window on its display. When that is unplugged, or at the first start, it is centred on the primary one. */
export function fitToDisplays(
  saved: Rectangle | undefined,
  primary: Rectangle,
  displays: readonly Rectangle[],
): Rectangle {
  const own = saved && displays.find((display) => containsCentre(display, saved));
  const area = own ?? primary;
  const width = Math.min((saved ?? DEFAULT_SIZE).width, area.width);
  const height = Math.min((saved ?? DEFAULT_SIZE).height, area.height);
  const place = (axis: 'x' | 'y', room: number): number =>
    area[axis] + (own ? Math.min(Math.max(saved[axis] - area[axis], 0), room) : Math.round(room / 2));
  return { x: place('x', area.width - width), y: place('y', area.height - height), width, height };
}

/** Never more than a display has, because the prompt is at the window's lower edge. */
export function minimumSize(displays: readonly Rectangle[]): { minWidth: number; minHeight: number } {
  const least = (side: 'width' | 'height'): number =>
    Math.min(MINIMUM_SIZE[side], ...displays.map((area) => area[side]));
  return { minWidth: least('width'), minHeight: least('height') };
}

function containsCentre(area: Rectangle, window: Rectangle): boolean {
  const x = window.x + window.width / 2 - area.x;
  const y = window.y + window.height / 2 - area.y;
  return x >= 0 && x < area.width && y >= 0 && y < area.height;
}
