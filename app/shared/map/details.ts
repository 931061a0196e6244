// Facts that would crowd the map, so they are drawn only when a step or the learner asks for them.
import type { DetailName, LayerName } from '../../contracts/lab/view.ts';
import type { MapState } from './input.ts';

interface Detail {
  readonly label: string;
  /** The overlay that draws it. */
  readonly overlay?: LayerName;
}

export const DETAILS: Readonly<Record<DetailName, Detail>> = {
  addresses: { label: 'Pod addresses' },
  versions: { label: 'Resource versions' },
  readiness: { label: 'Node readiness' },
  heartbeats: { label: 'Heartbeats' },
  routes: { label: 'Routes between nodes', overlay: 'traffic' },
  rules: { label: 'Service rules', overlay: 'traffic' },
  classes: { label: 'StorageClasses', overlay: 'storage' },
};

export function showsDetail({ details = [] }: Pick<MapState, 'details'>, detail: DetailName): boolean {
  return details.includes(detail);
}

/** The overlays, and those without which these details would not be drawn. */
export function withOverlaysFor(details: readonly DetailName[], overlays: readonly LayerName[]): readonly LayerName[] {
  return [...new Set([...overlays, ...details.flatMap((detail) => DETAILS[detail].overlay ?? [])])];
}

/** The records to load whoever made them. */
export function namedRecords({ subject = [], details }: Pick<MapState, 'subject' | 'details'>): string[] {
  return [...subject, ...(showsDetail({ details }, 'classes') ? ['StorageClass/*'] : [])];
}
