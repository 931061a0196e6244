import { right } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import { objectKey } from '../../diagram/object-key.ts';
import { partInfo } from '../../diagram/parts.ts';
import { poweredOffNodes, type DrawnPod } from '../../diagram/workloads.ts';
import { isSystemNamespace } from '../../namespaces.ts';
import { showsDetail } from '../details.ts';
import { PLACES, type Glyph, type Item } from '../item.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import type { Sheet } from '../sheet.ts';
import { LINE, quiet, strong, type Caption } from '../typesetter.ts';
import { drawConnection } from './connection.ts';

const BESIDE_TRUNK = 60;
const ROLES = {
  worker: ['Node'],
  'control-plane': ['Node that runs the control plane', 'runs the control plane', 'Node'],
  etcd: ['Node'],
} as const;

export function drawNodes(sheet: Sheet): void {
  const off = poweredOffNodes(sheet.input.cluster.parts);
  const system = sheet.contents.allPods.filter(({ namespace }) => isSystemNamespace(namespace));
  const systemPods = groupBy(system, ({ node }) => node);
  for (const placed of sheet.layout.nodes.values()) {
    const { name } = placed.node;
    const status = statusOf(placed, off.has(name), sheet);
    if (!off.has(name)) drawSystemPods(name, systemPods.get(name) ?? [], status, sheet);
    drawNode(placed, status, off.has(name), sheet);
    drawConnection(placed, off.has(name), sheet);
  }
}

function statusOf({ node }: PlacedNode, isOff: boolean, { input, contents }: Sheet): Caption {
  const { name, status, marks = [] } = node;
  const stopped = input.cluster.parts.find(
    ({ id, running, absence }) => id.endsWith(`/${name}`) && !running && !absence,
  );
  const cause = isOff ? 'powered off' : stopped && `${partInfo(stopped.id).title} is stopped`;
  const reported = status
    .replace(/^Ready,?/, '')
    .replace(',', ', ')
    .replace('SchedulingDisabled', 'cordoned');
  const troubles = [contents.waits.get(objectKey({ kind: 'Node', name })) ?? reported, cause].flatMap(
    (text) => text || [],
  );
  const isAboutRoutes = input.overlays.includes('traffic') && showsDetail(input, 'routes');
  const addresses = isAboutRoutes ? [node.address, node.podRange && `Pods ${node.podRange}`] : [];
  const saysReady = node.ready && troubles.length === 0 && showsDetail(input, 'readiness');
  const all = [...(saysReady ? ['Ready'] : troubles), ...marks, ...addresses.flatMap((text) => text ?? [])];
  if (all.length === 0) return { wordings: ROLES[node.role], tone: 'muted' };
  const wordings = all.map((_, dropped) => all.slice(0, all.length - dropped).join(' · '));
  if (isOff || (!node.ready && !node.isUnlisted)) return { wordings, tone: 'bad' };
  return { wordings, tone: troubles.length > 0 ? 'warn' : 'ink' };
}

function drawNode({ node, box, power, podArea }: PlacedNode, status: Caption, isOff: boolean, sheet: Sheet): void {
  const { type } = sheet;
  const { name } = node;
  const state: Item['state'] = status.tone === 'bad' ? 'failed' : status.tone === 'warn' ? 'waiting' : undefined;
  const awaitsPods =
    sheet.layout.pods.size === 0 && !state && !sheet.input.story && podArea.height >= 2 * LINE && sheet.isFree(podArea);
  const middle = { x: podArea.x - box.x, y: (box.height - LINE) / 2 + 6, width: podArea.width };
  sheet.add({
    id: `frame/node/${name}`,
    shape: 'frame',
    box,
    state: node.isUnlisted && !isOff ? 'missing' : state,
    texts: awaitsPods ? type.line([[quiet('Your Pods will run here')]], middle, 'middle') : [],
  });

  const header = sheet.headerOf(name);
  const y = (header.height - LINE) / 2;
  const glyphs: Glyph[] = state ? [{ kind: 'health', state, x: 4, y: y + 1, width: 12, height: 12 }] : [];
  const x = state ? 20 : 4;
  const title = strong(type.shortened(name, header.width - x));
  const choices = [...status.wordings.map((text) => [title, quiet(text, status.tone)]), [title]];
  const texts = type.line(choices, { x, y, width: header.width - x });
  const target = { apiVersion: 'v1', kind: 'Node', name };
  const more = status.tone === 'muted' ? [] : status.wordings[0]!.split(' · ');
  sheet.add({
    id: `node/${name}`,
    shape: 'label',
    box: { ...header, width: Math.min(header.width, Math.max(x, ...texts.map(right)) + 4) },
    label: [...new Set([`Node ${name}`, node.status, ...more])].join(', '),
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

/** One quiet chip stands for them. It comes with the components, unless one of them fails. */
function drawSystemPods(node: string, pods: readonly DrawnPod[], status: Caption, sheet: Sheet): void {
  const { type, input } = sheet;
  const failing = pods.filter(({ health }) => health === 'failed').length;
  if (pods.length === 0 || !(failing > 0 || input.scope.showSystem || input.overlays.includes('components'))) return;
  const label = `${pods.length} system ${pods.length === 1 ? 'Pod' : 'Pods'}${failing > 0 ? `, ${failing} failing` : ''}`;
  const forStatus = status.tone === 'muted' ? 0 : type.width(quiet(status.wordings[0]!));
  const caption: Caption =
    failing > 0
      ? { wordings: [label, `${failing} failing`], tone: 'bad' }
      : { wordings: [label, `${pods.length} system`], tone: 'muted' };
  const y = (sheet.headerOf(node).height - 2 - LINE) / 2;
  // Requests cross from node to node just to the left of it.
  const besideTrunk = sheet.layout.isWide || failing > 0 ? BESIDE_TRUNK : 0;
  const widest = input.overlays.includes('traffic') ? besideTrunk : Infinity;
  const [text] = type.caption(caption, { x: 4, y, width: Math.min(widest, sheet.roomInHeader(node) - forStatus - 8) });
  const box = text && sheet.takeFromHeader(node, text.width + 8);
  if (box)
    sheet.add({
      id: `system/${node}`,
      shape: 'label',
      box,
      label,
      place: PLACES.node(node),
      does: 'toggle-system',
      texts: [text],
    });
}
