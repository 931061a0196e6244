// What the Pods request, against what each node has.
import { bottom, type Box } from '../../../diagram/geometry.ts';
import { drawnPods, type DrawnPod } from '../../../diagram/workloads.ts';
import { splitName } from '../../base/pod-face.ts';
import { PLACES, type Glyph } from '../../item.ts';
import type { PlacedNode } from '../../layout/nodes.ts';
import type { Sheet } from '../../sheet.ts';
import { LINE, quiet } from '../../typesetter.ts';
import type { Overlay } from '../overlay.ts';
import { amountText, buildResourcesScene, requestOf, RESOURCES, type Bar, type Resource } from './use.ts';
import { statusOf } from '../../base/node-status.ts';

const TITLES: Readonly<Record<Resource, string>> = { cpu: 'CPU', memory: 'Memory' };
const GAUGE = { height: 24, gap: 3, widthInHeader: 132, leastWidth: 36, thinHeight: 4 };

export const resources: Overlay = {
  id: 'resources',
  label: 'Resources',
  sentence: ({ cluster, scope }) => buildResourcesScene(cluster.nodes, drawnPods(cluster), scope).sentence,
  draw(sheet) {
    const { input, contents, layout } = sheet;
    const { nodes, waiting } = buildResourcesScene(input.cluster.nodes, contents.allPods, input.scope);
    // Gauges are compared from node to node, so all have one size.
    const areLarge = [...layout.nodes.values()].every((node) => node.form === 'plane' || hasRoomUnderPods(node, sheet));
    for (const { node, bars } of nodes) {
      const placed = layout.nodes.get(node.name)!;
      const boxes = boxesOf(placed, areLarge, sheet);
      for (const [index, box] of boxes.entries()) drawGauge(node.name, bars[index]!, box, sheet);
    }
    for (const pod of contents.pods) {
      const amounts = requestsOf(pod);
      sheet.say(pod.id, {
        wordings: [amounts.join(' · ') || 'requests nothing', amounts[0] ?? 'no requests'],
        tone: 'muted',
      });
    }
    const needs = waiting[0] ? requestsOf(waiting[0]) : [];
    const near = { x: layout.tray.x + layout.tray.width / 2, y: bottom(layout.tray) + 16 };
    if (needs.length > 0)
      sheet.tags.push({
        id: 'needs',
        near,
        hue: 'kube-scheduler',
        place: PLACES.waiting,
        lines: [quiet(`${splitName(waiting[0]!).app} requests ${needs.join(' and ')}`, 'hue')],
      });
  },
};

function requestsOf(pod: DrawnPod): string[] {
  const requested = RESOURCES.filter((resource) => requestOf(pod, resource) > 0);
  return requested.map(
    (resource) => `${amountText(resource, requestOf(pod, resource))}${resource === 'cpu' ? ' CPU' : ''}`,
  );
}

function boxesOf(node: PlacedNode, areLarge: boolean, sheet: Sheet): Box[] {
  if (areLarge && node.form !== 'plane') return boxesUnderPods(node);
  const inHeader = boxesInHeader(node, sheet);
  return inHeader.length === 0 && node.form === 'tile' ? boxesAlongEdge(node) : inHeader;
}

function boxesAlongEdge({ podArea }: PlacedNode): Box[] {
  const width = (podArea.width - GAUGE.gap) / 2;
  return RESOURCES.map((_, index) => ({
    x: podArea.x + index * (width + GAUGE.gap),
    y: bottom(podArea),
    width,
    height: GAUGE.thinHeight,
  }));
}

function boxesUnderPods({ podArea }: PlacedNode): Box[] {
  const width = Math.floor(podArea.width / 2) - 8;
  const y = bottom(podArea) - GAUGE.height - 3;
  return RESOURCES.map((_, index) => ({ x: podArea.x + index * (width + 12), y, width, height: GAUGE.height }));
}

function hasRoomUnderPods(node: PlacedNode, sheet: Sheet): boolean {
  return boxesUnderPods(node).every((box) => box.y > node.podArea.y + sheet.layout.grid.height && sheet.isFree(box));
}

function boxesInHeader({ node }: PlacedNode, sheet: Sheet): Box[] {
  const { wordings, tone } = statusOf(node, sheet);
  const forTrouble = tone === 'bad' ? sheet.type.width(quiet(wordings.at(-1)!)) + 4 : 0;
  const width = Math.min(GAUGE.widthInHeader, Math.floor((sheet.roomInHeader(node.name) - forTrouble) / 2) - GAUGE.gap);
  return width < GAUGE.leastWidth ? [] : RESOURCES.map(() => sheet.takeFromHeader(node.name, width)!).reverse();
}

function drawGauge(node: string, { resource, allocatable, requested, shares }: Bar, box: Box, sheet: Sheet): void {
  const perUnit = (box.width - 4) / (Math.max(allocatable, requested) || 1);
  // The figures stand above the bar. A thin gauge has room for the total only.
  const y = box.height > LINE ? LINE : 0;
  const track: Glyph = { kind: 'track', x: 0, y, width: box.width - 4, height: box.height - y };
  let x = 0;
  const glyphs = (y > 0 ? shares : [{ pod: undefined, amount: requested }]).map(({ pod, amount }) => {
    const glyph: Glyph = { ...track, kind: 'share', version: pod?.version, x, width: amount * perUnit };
    x += glyph.width;
    return glyph;
  });
  const title = TITLES[resource];
  const brief = `${title} ${amountText(resource, requested)} of ${amountText(resource, allocatable)}`;
  const whole = `${brief} requested · ${amountText(resource, Math.max(0, allocatable - requested))} free`;
  const percent = `${title} ${Math.round((100 * requested) / (allocatable || 1))}%`;
  const wordings = [whole, `${brief} requested`, brief, percent, title, title.slice(0, 3)];
  const texts = y > 0 ? sheet.type.caption({ wordings, tone: 'ink' }, { x: 0, y: 0, width: box.width }) : [];
  sheet.add({
    id: `${resource}/${node}`,
    shape: 'gauge',
    box,
    label: `${node}: ${whole}`,
    place: PLACES.node(node),
    glyphs: [track, ...glyphs],
    texts,
  });
}
