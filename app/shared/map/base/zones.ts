// A dashed frame around the machines of one zone that stand together, and the zone's name on each.
import { bottom, grown, right } from '../../diagram/geometry.ts';
import { PLACES } from '../item.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import type { Sheet } from '../sheet.ts';
import { label, LINE } from '../typesetter.ts';

export function drawZones(sheet: Sheet): void {
  const { zones } = sheet.contents;
  const neighbours: PlacedNode[][] = [];
  for (const placed of sheet.layout.nodes.values()) {
    const zone = zones.get(placed.node.name);
    if (!zone || placed.form === 'tile') continue;
    const last = neighbours.at(-1)?.[0];
    if (last?.form === placed.form && zones.get(last.node.name) === zone) neighbours.at(-1)!.push(placed);
    else neighbours.push([placed]);
  }
  for (const group of neighbours) {
    const { node, box } = group[0]!;
    const zone = zones.get(node.name)!;
    const isLost = isZoneLost(zone, sheet);
    const around = grown({ ...box, height: bottom(group.at(-1)!.box) - box.y }, 3);
    const state = isLost ? 'failed' : undefined;
    sheet.add({ id: `frame/zone/${node.name}`, shape: 'zone', box: around, state });
    // The name sits on the frame, where it takes no room from the node.
    const words = label(sheet.type.shortened(`zone ${zone}`, box.width - 60, 'label'), isLost ? 'bad' : 'muted');
    const width = sheet.type.width(words) + 10;
    sheet.add({
      id: `zone/${node.name}`,
      shape: 'zone',
      box: { x: right(box) - width - 30, y: box.y - 8, width, height: LINE },
      label: `Zone ${zone}${isLost ? ', lost' : ''}: ${group.map((one) => one.node.name).join(', ')}`,
      place: PLACES.node(node.name),
      ...(sheet.input.cluster.machines?.some((one) => one.zone === zone) && {
        target: `zone/${zone}`,
        does: 'open-actions',
      }),
      state,
      texts: sheet.type.line([[words]], { x: 5, y: 0, width }),
    });
  }
}

export function isZoneLost(zone: string, sheet: Sheet): boolean {
  const { zones, off } = sheet.contents;
  const isolated = (sheet.input.cluster.cuts ?? []).flatMap(({ nodes, from }) => (from ? [] : nodes));
  return [...zones].every(([name, own]) => own !== zone || off.has(name) || isolated.includes(name));
}
