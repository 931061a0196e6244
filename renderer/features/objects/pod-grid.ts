import type { ObjectStatus } from '../../../app/contracts/explain/health.ts';
import { clamp, type Box, type MeasureText } from '../../../app/shared/diagram/geometry.ts';

/** `card`: name and status. `row`: name. `cell`: a small square. */
export type PodForm = 'card' | 'row' | 'cell';

export interface Density {
  readonly form: PodForm;
  readonly height: number;
  readonly gap: number;
  /** This many failed Pods keep their card. */
  readonly problemCards: number;
}

export const CARDS: Density = { form: 'card', height: 32, gap: 1, problemCards: 0 };
export const ROWS: Density = { form: 'row', height: 20, gap: 1, problemCards: 1 };
export const CELLS: Density = { form: 'cell', height: 18, gap: 3, problemCards: 1 };
export const SMALL_CELLS: Density = { form: 'cell', height: 12, gap: 2, problemCards: 0 };

/** Padding and heptagon of PodTile.svelte. */
export const TILE_CHROME = 38;
/** A name is set this much smaller before it is cut. */
const MIN_NAME_SCALE = 0.84;
/** Rows accept slightly smaller names to gain a column. */
const ROW_SQUEEZE = 0.9;

type NamedPod = ObjectStatus & { readonly name: string };

export interface PlacedPod<Pod> extends Box {
  readonly pod: Pod;
  readonly nameScale: number;
  readonly form: PodForm;
}

/** The width at which no Pod's name or status is cut. */
export function tileWidth(pods: readonly NamedPod[], measure: MeasureText): number {
  const widths = pods.map(({ name, status }) => Math.max(measure(name, 'name'), measure(status, 'caption')));
  return Math.max(0, ...widths) + TILE_CHROME;
}

/** Fills an area from its top left corner, and grows downwards as far as needed. */
export function placePods<Pod extends NamedPod>(
  pods: readonly Pod[],
  area: Omit<Box, 'height'>,
  density: Density,
  measure: MeasureText,
): { placed: PlacedPod<Pod>[]; height: number } {
  const problems = pods.filter(({ health }) => health === 'failed').slice(0, density.problemCards);
  const others = pods.filter((pod) => !problems.includes(pod));
  const sections = [
    { members: problems, ...CARDS },
    { members: others, ...density },
  ];
  const placed: PlacedPod<Pod>[] = [];
  let top = area.y;
  for (const { members, form, height, gap } of sections) {
    const minWidth =
      form === 'cell' ? height : Math.max(140, tileWidth(members, measure) * (form === 'row' ? ROW_SQUEEZE : 1));
    const columns = Math.max(1, Math.floor((area.width + gap) / (minWidth + gap)));
    const width = form === 'cell' ? height : (area.width + gap) / columns - gap;
    for (const [index, pod] of members.entries()) {
      const x = area.x + (index % columns) * (width + gap);
      const y = top + Math.floor(index / columns) * (height + gap);
      const nameScale =
        form === 'cell' ? 1 : clamp((width - TILE_CHROME) / measure(pod.name, 'name'), MIN_NAME_SCALE, 1);
      placed.push({ pod, form, nameScale, x, y, width, height });
    }
    top += Math.ceil(members.length / columns) * (height + gap);
  }
  const last = placed.at(-1);
  return { placed, height: last ? last.y + last.height - area.y : 0 };
}
