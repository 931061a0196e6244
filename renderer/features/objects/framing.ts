import { isInFocus } from '../../../app/shared/diagram/focus.ts';
import { bottom, right, type Box, type Size } from '../../../app/shared/diagram/geometry.ts';
import type { PlacedBlock } from './connectors.ts';
import type { ObjectsLayout } from './layout.ts';

/** Room for the edge of the view, and for a namespace's heading. */
const PADDING = { side: 12, top: 32 };

const isAbout = (subject: readonly string[], { members }: PlacedBlock): boolean =>
  members.some(({ ref }) => isInFocus(subject, ref));

/** What to keep in view for a step: its objects with all that is linked to them, or where that does not fit the room, they alone. */
export function frameOf({ islands }: ObjectsLayout, subject: readonly string[], room: Size): Box | undefined {
  const wanted = islands.filter(({ content }) => content.blocks.some((block) => isAbout(subject, block)));
  if (wanted.length === 0) return undefined;
  const whole = around(wanted);
  if (whole.width <= room.width && whole.height <= room.height) return whole;
  return around(
    wanted.flatMap(({ x, y, content }) =>
      content.blocks
        .filter((block) => isAbout(subject, block))
        .map((block) => ({ ...block, x: x + block.x, y: y + block.y })),
    ),
  );
}

export function around(boxes: readonly Box[]): Box {
  const x = Math.max(0, Math.min(...boxes.map((box) => box.x)) - PADDING.side);
  const y = Math.max(0, Math.min(...boxes.map((box) => box.y)) - PADDING.top);
  const width = Math.max(...boxes.map(right)) + PADDING.side - x;
  return { x, y, width, height: Math.max(...boxes.map(bottom)) + PADDING.side - y };
}
