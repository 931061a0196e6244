// A Pod names a claim, and only the claim names a volume.
import type { StorageChain } from '../../../../contracts/explain/storage.ts';
import { bottom, center, type Box, type Point } from '../../../diagram/geometry.ts';
import type { Item, Link } from '../../item.ts';
import { isUpright } from '../../layout/grid.ts';
import { approach, routeVia } from '../../routes.ts';
import type { Sheet } from '../../sheet.ts';
import { label, quiet } from '../../typesetter.ts';

export const HUE = 'kube-controller-manager';
const CHIP = { height: 20, gap: 3, disk: 14 };

type Claim = NonNullable<StorageChain['claim']>;

/** The claim hangs under its Pod. Where it has no room, the words of the Pod and the volume name it. */
export function drawMount(
  podId: string,
  { claim, volume }: StorageChain,
  diskId: string | undefined,
  sheet: Sheet,
): void {
  const pod = sheet.items.get(podId);
  if (!pod || !claim) return;
  const link = (from: string, verb: string, to: string, points: readonly Point[], state: Link['state']): void =>
    sheet.link({ id: `${from} ${to}`, from, verb, to, points, hue: HUE, state });
  const use = pod.state === 'ready' ? 'used' : 'ghost';
  const chip = chipUnder(pod, claim, volume?.isOnNode === true && !diskId, sheet);
  if (chip) {
    sheet.add(chip);
    link(podId, 'mounts', chip.id, [footOf(pod), { x: footOf(pod).x, y: chip.box.y }], use);
  }
  const disk = sheet.items.get(diskId ?? '');
  if (!disk) return;
  const anchor = sheet.boxOf(disk.id)!;
  if (!chip)
    return link(
      podId,
      `reaches, through claim ${claim.name},`,
      disk.id,
      routeVia(sheet, sheet.boxOf(podId)!, anchor.x - 1, anchor),
      use,
    );
  // Under the other claims of the row, and apart from their lines.
  const start = { x: center(chip.box).x, y: bottom(chip.box) };
  const earlier = [...sheet.links.values()].filter(
    ({ from, points }) => from.startsWith('mount/') && points[0]!.y === start.y,
  );
  const y = start.y + 4 + 4 * (earlier.length % 3);
  const end = anchor.y === pod.box.y ? [footOf(disk)] : approach(sheet, anchor.x - 1, anchor);
  link(chip.id, 'is bound to', disk.id, [start, { x: start.x, y }, { x: end[0]!.x, y }, ...end], 'used');
}

const footOf = ({ box, texts = [] }: Item): Point => ({
  x: center(box).x,
  y: box.y + Math.max(0, ...texts.map(bottom)) + 1,
});

/** @param holdsDisk its volume is on this node and has no seat of its own */
function chipUnder(
  { id, box: pod }: Item,
  { name, namespace, status }: Claim,
  holdsDisk: boolean,
  sheet: Sheet,
): Item | undefined {
  const box: Box = { x: pod.x + 1, y: bottom(pod) + CHIP.gap, width: pod.width - 2, height: CHIP.height };
  const node = sheet.layout.nodes.get(sheet.contents.pods.find((one) => one.id === id)?.node ?? '');
  if (!node || !isUpright(pod) || bottom(box) + CHIP.gap > bottom(node.podArea) || !sheet.isFree(box)) return undefined;
  const choices = [[quiet('Claim'), label(name)], [label(name)], [label('Claim')]];
  return {
    id: `mount/${id}`,
    shape: 'tag',
    box,
    label: `Claim ${name}, ${status}`,
    target: { kind: 'PersistentVolumeClaim', namespace, name },
    hue: HUE,
    state: status === 'Bound' ? undefined : 'waiting',
    texts: sheet.type.line(choices, { x: 2, y: 3, width: box.width - 4 - (holdsDisk ? CHIP.disk : 0) }, 'middle'),
    glyphs: holdsDisk
      ? [{ kind: 'disk', x: box.width - CHIP.disk - 3, y: 3, width: CHIP.disk, height: CHIP.disk }]
      : [],
  };
}
