import type { Point, Size } from '../diagram/geometry.ts';
import { drawCards } from './base/cards.ts';
import { drawControlPlane } from './base/control-plane.ts';
import { drawEndpoints, sayEndpointAddresses } from './base/endpoints.ts';
import { drawNodes } from './base/nodes.ts';
import { drawPods } from './base/pods.ts';
import { contentsOf } from './contents.ts';
import { isNamedBy } from './identity.ts';
import type { SceneInput } from './input.ts';
import type { Emphasis, Item, Link, Trip } from './item.ts';
import { layOut, type Layout } from './layout/layout.ts';
import { OVERLAYS } from './overlays/index.ts';
import { drawBeat } from './replay/beat.ts';
import { drawCall } from './replay/call.ts';
import { clearRuleLines, drawHop } from './replay/hop.ts';
import { drawVerdicts } from './replay/verdicts.ts';
import { drawReplicatedPlane } from './replicated/draw.ts';
import { Sheet } from './sheet.ts';
import { awaitsSwitch, calmed } from './switched-off.ts';
import { placeTags } from './tags.ts';
import { spokenName } from '../diagram/parts.ts';
import { drawZones } from './base/zones.ts';

/** Everything that the map draws. It holds no DOM and no clock. */
export interface MapScene extends Size {
  readonly layout: Layout;
  readonly items: readonly Item[];
  readonly links: readonly Link[];
  readonly wires: ReadonlyMap<string, readonly Point[]>;
  readonly trips: readonly Trip[];
}

export function buildScene(input: SceneInput): MapScene {
  const contents = contentsOf(input);
  const layout = layOut(contents, input);
  const sheet = new Sheet(input, contents, layout);
  const overlays = OVERLAYS.filter(({ id }) => input.overlays.includes(id));
  clearRuleLines(sheet);
  drawVerdicts(sheet);
  drawReplicatedPlane(sheet);
  for (const overlay of overlays) overlay.draw(sheet);
  sayEndpointAddresses(sheet);
  drawHop(sheet);
  // These come after the marks, because they show what the marks say about them.
  drawControlPlane(sheet);
  drawCards(sheet);
  drawNodes(sheet);
  drawZones(sheet);
  drawPods(sheet);
  for (const overlay of overlays) overlay.connect?.(sheet);
  drawEndpoints(sheet);
  drawBeat(sheet);
  drawCall(sheet);
  placeTags(sheet);
  const drawn = [...sheet.items.values()];
  const items = (awaitsSwitch(input) ? drawn.map(calmed) : drawn).map((item) => {
    const emphasis = emphasisOf(item, sheet);
    return emphasis === item.emphasis ? item : { ...item, emphasis };
  });
  const { width, height } = layout;
  return { width, height, layout, items, links: spokenLinks(sheet), wires: sheet.wires, trips: sheet.trips };
}

/** What is being told comes before what the step is about. */
function emphasisOf(item: Item, { emphasis, contents, input }: Sheet): Emphasis | undefined {
  if (emphasis.has(item.id)) return emphasis.get(item.id);
  if (contents.told.has(item.id)) return 'involved';
  if (input.story && item.shape === 'component') return 'receded';
  // An outline would make a component that is not there look present.
  return !item.does && item.state !== 'missing' && isNamedBy(input.subject ?? [], item) ? 'subject' : item.emphasis;
}

function spokenLinks({ links, items }: Sheet): Link[] {
  const nameOf = (id: string): string => {
    const { name, target = id } = items.get(id) ?? {};
    return name ?? (typeof target === 'string' ? spokenName(target) : `${target.kind} ${target.name}`);
  };
  return [...links.values()].map((link) => ({
    ...link,
    label: `${nameOf(link.from)} ${link.verb} ${nameOf(link.to)}`,
  }));
}
