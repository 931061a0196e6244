// The count that stands for a node's system Pods.
import { bottom, right } from '../../diagram/geometry.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';
import { isPlainMap } from '../input.ts';
import { PLACES, type Item } from '../item.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import type { Sheet } from '../sheet.ts';
import { LINE, quiet, type Caption } from '../typesetter.ts';
import type { NodeStatus } from './node-status.ts';

const PADDING = 4;

type Chip = Pick<Item, 'box' | 'texts'>;

/** The count comes with the components, unless one of the Pods fails. */
export function drawSystemPods(placed: PlacedNode, pods: readonly DrawnPod[], status: NodeStatus, sheet: Sheet): void {
  const { type, input } = sheet;
  const node = placed.node.name;
  const failing = pods.filter(({ health }) => health === 'failed').length;
  const comesWithKubelet = sheet.items.has(`kubelet/${node}`) && !isPlainMap(input);
  if (pods.length === 0 || !(failing > 0 || input.scope.showSystem || comesWithKubelet)) return;
  const label = `${pods.length} system ${pods.length === 1 ? 'Pod' : 'Pods'}${failing > 0 ? `, ${failing} failing` : ''}`;
  // On Orrery's own clusters, the labels are the learner's, and matter more than healthy system Pods.
  const matters = failing > 0 || input.cluster.provider === 'context';
  const forStatus = type.width(quiet(matters || status.tone === 'muted' ? status.trouble : status.wordings[0]!));
  const caption: Caption =
    failing > 0
      ? { wordings: [label, `${failing} failing`], tone: 'bad' }
      : { wordings: [label, `${pods.length} system`], tone: 'muted' };
  const chip = inHeader(node, caption, forStatus, sheet) ?? (matters ? afterPods(placed, caption, sheet) : undefined);
  if (!chip) return;
  sheet.add({ id: `system/${node}`, shape: 'label', label, place: PLACES.node(node), does: 'toggle-system', ...chip });
}

function inHeader(node: string, caption: Caption, forStatus: number, sheet: Sheet): Chip | undefined {
  const y = (sheet.headerOf(node).height - 2 - LINE) / 2;
  const width = sheet.roomInHeader(node) - forStatus - 2 * PADDING;
  const [text] = sheet.type.caption(caption, { x: PADDING, y, width });
  const box = text && sheet.takeFromHeader(node, text.width + 2 * PADDING);
  return box && { box, texts: [text] };
}

/** A cloud's node names fill the header. This corner is the last that Pods take. */
function afterPods({ podArea }: PlacedNode, caption: Caption, sheet: Sheet): Chip | undefined {
  const [text] = sheet.type.caption(caption, { x: PADDING, y: 0, width: podArea.width - 2 * PADDING });
  if (!text || podArea.height < LINE) return undefined;
  const width = text.width + 2 * PADDING;
  const box = { x: right(podArea) - width, y: bottom(podArea) - LINE, width, height: LINE };
  return sheet.isFree(box) ? { box, texts: [text] } : undefined;
}
