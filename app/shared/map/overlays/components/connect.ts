import type { Point } from '../../../diagram/geometry.ts';
import { kindOf } from '../../../diagram/parts.ts';
import type { Link } from '../../item.ts';
import type { Sheet } from '../../sheet.ts';

/** Draws the wire between two components, if both are drawn. */
export function connect(from: string, to: string, points: readonly Point[], sheet: Sheet): Link | undefined {
  const ends = [from, to].map((id) => sheet.items.get(id));
  if (ends.includes(undefined)) return undefined;
  const link = { id: `${from} ${to}`, from, to, points };
  sheet.wires.set(link.id, points);
  if (ends.some((end) => end?.state === 'stopped' || end?.state === 'off' || end?.state === 'missing'))
    sheet.link({ ...link, verb: 'has no connection to', state: 'cut' });
  else sheet.link({ ...link, verb: 'is connected to', state: 'wire', hue: kindOf(from) });
  return sheet.links.get(link.id);
}
