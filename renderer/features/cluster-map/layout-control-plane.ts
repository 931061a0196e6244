import { bottom, center, right, sum, type Box, type MeasureText, type Point } from '../views/geometry.ts';
import { TIGHT, type Spacing } from './spacing.ts';

export const API_SERVER = 'kube-apiserver';
export const MARGIN = 8;
const UPPER_ROW = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];
/** Border and padding of ComponentBox.svelte. */
const BOX_CHROME = 16;
const LINE_HEIGHT = 14;
const MEMBER_HEIGHT = 16;

export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

export interface ControlPlaneLayout {
  readonly frame: Box;
  readonly boxes: ReadonlyMap<string, Box>;
  readonly edges: readonly Edge[];
}

/** "You" on the left, the API server as a wide bar, and the other components above it. */
export function layOutControlPlane(
  width: number,
  spacing: Spacing,
  etcdMembers: readonly string[],
  measure: MeasureText,
): ControlPlaneLayout {
  const isWide = width >= 760;
  const gap = isWide && spacing !== TIGHT ? 8 : 5;
  const youWidth = isWide ? 88 : 40;
  const frameX = MARGIN + youWidth + (isWide ? 24 : 22);
  const innerX = frameX + gap;
  const innerWidth = width - MARGIN - gap - innerX;
  const available = innerWidth - gap * (UPPER_ROW.length - 1);

  const widthsOf = (titles: readonly string[]): number[] =>
    titles.map((title) => Math.max(measure(title, 'title'), measure('revision 00000', 'caption')) + BOX_CHROME);
  const full = widthsOf(UPPER_ROW);
  const wrapped = widthsOf(UPPER_ROW.map((title) => title.replace(/manager$/, '')));
  const short = UPPER_ROW.map(() => available / UPPER_ROW.length);
  const widths = [full, wrapped].find((candidate) => sum(candidate) <= available) ?? short;
  const titlesWrap = widths === wrapped;
  const spare = (available - sum(widths)) / widths.length;
  const extraHeight = etcdMembers.length > 0 ? MEMBER_HEIGHT + 2 : Number(titlesWrap) * LINE_HEIGHT;
  const row = { y: 1 + gap, height: spacing.component + extraHeight };

  const api = { x: innerX, y: row.y + row.height + spacing.aboveApi, width: innerWidth, height: spacing.api };
  const you = { ...api, x: MARGIN, width: youWidth };
  const boxes = new Map<string, Box>([
    ['you', you],
    [API_SERVER, api],
  ]);
  const edges: Edge[] = [
    { from: 'you', to: API_SERVER, points: [right(you), api.x].map((x) => ({ x, y: center(api).y })) },
  ];

  let x = innerX;
  for (const [index, id] of UPPER_ROW.entries()) {
    const box = { ...row, x, width: widths[index]! + spare };
    boxes.set(id, box);
    edges.push({
      from: id,
      to: API_SERVER,
      points: [bottom(box), api.y].map((y) => ({ x: Math.round(center(box).x), y })),
    });
    x = right(box) + gap;
  }

  if (etcdMembers.length > 0) {
    const etcd = { ...boxes.get('etcd')!, height: row.height - extraHeight };
    const pitch = (etcd.width + 2) / etcdMembers.length;
    boxes.set('etcd', etcd);
    for (const [index, id] of etcdMembers.entries())
      boxes.set(id, { x: etcd.x + index * pitch, y: bottom(etcd) + 2, width: pitch - 2, height: MEMBER_HEIGHT });
  }
  return { frame: { x: frameX, y: 1, width: width - MARGIN - frameX, height: bottom(api) + gap - 1 }, boxes, edges };
}
