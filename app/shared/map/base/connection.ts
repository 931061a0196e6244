import { right, sharedArea } from '../../diagram/geometry.ts';
import { heartbeatAge, isLate, silentNodes } from '../../diagram/waits.ts';
import { showsDetail } from '../details.ts';
import { API_SERVER } from '../identity.ts';
import { PLACES } from '../item.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import type { Sheet } from '../sheet.ts';
import { LINE, quiet } from '../typesetter.ts';

/** The line from a node to the control plane, with its heartbeat where that matters. */
export function drawConnection({ node, wireY: y, form }: PlacedNode, isOff: boolean, sheet: Sheet): void {
  if (node.isMissing || node.isUnlisted) return;
  const { type, layout, input } = sheet;
  const { lane, tray } = layout;
  const { timers } = input;
  const heartbeat = timers?.heartbeats.find((one) => one.node === node.name);
  const isSilent = timers !== undefined && heartbeat !== undefined && isLate(heartbeat, timers.now);
  const id = `kubelet/${node.name} ${API_SERVER}`;
  const drawn = sheet.links.get(id) ?? {
    id,
    state: 'wire',
    points: [
      { x: right(lane), y },
      { x: lane.x, y },
    ],
  };
  sheet.link(isSilent || isOff ? { ...drawn, state: 'cut' } : drawn);

  if (!timers || !heartbeat || form !== 'row' || !layout.isWide) return;
  if (!showsDetail(input, 'heartbeats') && silentNodes(timers).length === 0) return;
  const box = { x: lane.x + 2, y: y - 2 * LINE - 8, width: lane.width - 4, height: 2 * LINE + 15 };
  if (tray.count > 0 && sharedArea(box, tray) > 0) return;
  const age = heartbeatAge(heartbeat, timers.now);
  const lines = isSilent
    ? [quiet('silent for', 'warn'), quiet(age, 'warn')]
    : [quiet('heartbeat'), quiet(`${age} ago`)];
  sheet.add({
    id: `heartbeat/${node.name}`,
    shape: 'label',
    box,
    label: `Heartbeat of ${node.name}: ${isSilent ? `silent for ${age}` : `${age} ago`}`,
    place: PLACES.node(node.name),
    texts: type.paragraph(lines, { x: 0, y: 0, width: box.width }, 'middle'),
    glyphs: isSilent
      ? []
      : [{ kind: 'pulse', state: 'ready', x: box.width / 2 - 7, y: 2 * LINE + 1, width: 14, height: 14 }],
  });
}
