// A wall around each Pod that NetworkPolicies isolate, and what they let through.
import type { Station } from '../../../../contracts/explain/traffic.ts';
import { bottom, center, grown } from '../../../diagram/geometry.ts';
import { groupBy } from '../../../diagram/group-by.ts';
import { splitName } from '../../base/pod-face.ts';
import { PLACES, type Glyph } from '../../item.ts';
import type { Sheet } from '../../sheet.ts';
import { label, quiet } from '../../typesetter.ts';
import { itemOfStation } from './stations.ts';
import type { Flow } from './travels.ts';

const MAX_LABELS = 3;
const GATES = { ingress: 'in', egress: 'out' } as const;

export function drawWalls(flow: Flow, sheet: Sheet): void {
  for (const [id, opened] of Object.entries(flow.map.isolated ?? {}))
    drawWall(
      id,
      opened.map((direction) => GATES[direction]),
      sheet,
    );
  const walled = flow.map.stations.flatMap((station) => {
    const id = itemOfStation(station, sheet);
    const box = station.boundary && sheet.boxOf(id);
    // Of a Pod that takes part, only the direction of these requests is drawn.
    if (box)
      drawWall(id, station.boundary.openings.length === 0 ? [] : [station.role === 'visitors' ? 'out' : 'in'], sheet);
    return box ? [{ station, box }] : [];
  });
  const groups = groupBy(walled, ({ station }) => JSON.stringify([station.role === 'visitors', station.boundary]));
  // A Pod that is alone in its group has no choice of place, so it goes first.
  const smallestFirst = [...groups.values()].sort((a, b) => a.length - b.length);
  for (const [index, group] of smallestFirst.slice(0, MAX_LABELS).entries()) {
    const { station, box } = group.find((one) => !isNearATag(one.box.y, sheet)) ?? group[0]!;
    const { policies } = station.boundary!;
    const names = policies.map(({ name }) => name);
    // The note may stand some way off, so it names what the wall is around.
    const pod = sheet.contents.pods.find(({ id }) => id === itemOfStation(station, sheet));
    const policy = names.length > 1 ? `${names.length} NetworkPolicies` : `NetworkPolicy ${names[0]}`;
    const title = `${policy} on ${pod ? splitName(pod).app : (station.app ?? station.title)}`;
    sheet.tags.push({
      id: `policies/${index}`,
      near: { x: center(box).x, y: bottom(box) + 17 },
      tiedTo: [station, ...group.map((one) => one.station)].map((one) => itemOfStation(one, sheet)),
      place: PLACES.asked,
      target: policies.at(-1),
      aliases: names.map((name) => `NetworkPolicy/${name}`),
      hue: 'container-runtime',
      lines: [label(title, 'ink'), quiet(openingsOf(station, flow))],
    });
  }
}

function drawWall(id: string, openings: NonNullable<Glyph['openings']>, sheet: Sheet): void {
  const anchor = sheet.boxOf(id);
  if (!anchor) return;
  const box = grown(anchor.figure ?? anchor, 1);
  sheet.walled.add(id);
  sheet.add({ id: `wall/${id}`, shape: 'wall', box, glyphs: [{ kind: 'wall', openings, ...box, x: 0, y: 0 }] });
}

const isNearATag = (y: number, { tags }: Sheet): boolean => tags.some(({ near }) => near.y > y && near.y - y < 160);

function openingsOf({ id, role, boundary }: Station, { links }: Flow): string {
  const openings = boundary!.openings.join('; ');
  if (role === 'visitors') return openings ? `Out to ${openings}` : 'Lets nothing out';
  if (openings) return `In from ${openings}`;
  // No policy blocks the programs of a Pod's own node.
  return links.some(({ to, blocked }) => to === id && !blocked)
    ? "In only from each Pod's own node"
    : 'Lets nothing in';
}
