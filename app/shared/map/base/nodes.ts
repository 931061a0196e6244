import { right } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import { isSystemNamespace } from '../../namespaces.ts';
import { TextBlock } from '../figure.ts';
import { PLACES, type Glyph, type Item, type Tone } from '../item.ts';
import { arrangeSeat, isUpright, seatBox } from '../layout/grid.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import type { Sheet } from '../sheet.ts';
import { heading, LINE, quiet, strong } from '../typesetter.ts';
import { drawConnection } from './connection.ts';
import { drawCutLines } from './cut-lines.ts';
import { statusOf, type NodeStatus } from './node-status.ts';
import { drawSystemPods } from './system-pods.ts';

export function drawNodes(sheet: Sheet): void {
  const { off, allPods } = sheet.contents;
  const system = allPods.filter(({ namespace }) => isSystemNamespace(namespace));
  const systemPods = groupBy(system, ({ node }) => node);
  // A seat on only some of the workers would say where the next Pod goes.
  const areSeatsFree = [...sheet.layout.nodes.values()].every(
    ({ form, podArea }) => form !== 'row' || sheet.isFree(seatBox(sheet.layout.grid, podArea, 0)),
  );
  for (const placed of sheet.layout.nodes.values()) {
    const { name } = placed.node;
    const status = statusOf(placed.node, sheet);
    // The Pod objects of a removed node stay until they are collected, and nothing has failed.
    const hasLeft = (placed.node.isUnlisted ?? placed.node.isMissing) && sheet.input.cluster.nodes.length > 0;
    if (!off.has(name) && !hasLeft) drawSystemPods(placed, systemPods.get(name) ?? [], status, sheet);
    drawNode(placed, status, off.has(name), sheet);
    if (areSeatsFree && status.tone === 'muted') drawEmptySeat(placed, sheet);
    drawConnection(placed, sheet);
  }
  drawCutLines(sheet);
}

function drawEmptySeat({ node, form, podArea }: PlacedNode, sheet: Sheet): void {
  const { pods, grid } = sheet.layout;
  const box = seatBox(grid, podArea, 0);
  if (pods.size > 0 || form !== 'row' || sheet.input.story || !isUpright(box) || !sheet.isFree(box)) return;
  const block = new TextBlock(arrangeSeat(box), sheet.type);
  block.caption({ wordings: ['Your Pods will run here'], tone: 'muted' });
  const face = block.face({ kind: 'pod', state: 'missing' });
  // Without its words, the outline would pass for a Pod.
  if (face.texts?.length) sheet.add({ id: `no-pods/${node.name}`, shape: 'label', box, ...face });
}

const STATES: Partial<Record<Tone, Item['state']>> = { bad: 'failed', warn: 'warning', pending: 'waiting' };

function drawNode({ node, box, power, form }: PlacedNode, status: NodeStatus, isOff: boolean, sheet: Sheet): void {
  const { type } = sheet;
  const { name } = node;
  const state: Item['state'] = STATES[status.tone];
  sheet.add({
    id: `frame/node/${name}`,
    shape: 'frame',
    box,
    state: node.isUnlisted && state !== 'failed' ? 'missing' : state,
    isOff,
  });

  const header = sheet.headerOf(name);
  const y = (header.height - LINE) / 2;
  const icon: Glyph = { kind: state ? 'health' : 'machine', state, x: 4, y, width: LINE, height: LINE };
  const glyphs = state || form !== 'tile' ? [icon] : [];
  const x = glyphs.length > 0 ? 23 : 4;
  const named = form === 'tile' ? strong(name) : heading(name);
  const titleIn = (width: number) => ({ ...named, text: type.shortened(name, width, named.style) });
  const title = titleIn(header.width - x);
  const choices = status.wordings.map((text) => [title, quiet(text, status.tone)]);
  // A long name gives way to a failure.
  const briefest = quiet(status.wordings.at(-1)!, status.tone);
  const forName = header.width - x - type.width(briefest) - 4;
  const squeezed = state === 'failed' && forName >= 60 ? [[titleIn(forName), briefest]] : [];
  const texts = type.line([...choices, ...squeezed, [title]], { x, y, width: header.width - x });
  const target = { apiVersion: 'v1', kind: 'Node', name };
  sheet.add({
    id: `node/${name}`,
    shape: 'label',
    box: { ...header, width: Math.min(header.width, Math.max(x, ...texts.map(right)) + 4) },
    label: [...new Set([`Node ${name}`, node.status, ...status.facts])].filter(Boolean).join(', '),
    place: PLACES.node(name),
    target,
    texts,
    glyphs,
  });
  if (!power || node.isMissing || sheet.input.cluster.provider === 'context' || !sheet.isFree(power)) return;
  sheet.add({
    id: `power/${name}`,
    shape: 'label',
    box: power,
    label: `Power and other actions for node ${name}`,
    target,
    does: 'open-actions',
    glyphs: [{ kind: 'power', state: isOff ? 'failed' : undefined, x: 3, y: 3, width: 14, height: 14 }],
  });
}
