// What a laptop shows at a step, as far as the proofs look at it.
import type { ObjectGraph } from '../../contracts/explain/graph.ts';
import type { Step } from '../../contracts/lab/index.ts';
import { maskOf } from '../../shared/map/held-back/mask.ts';
import { symptomSentence } from '../../shared/map/held-back/symptom.ts';
import { isNamedBy } from '../../shared/map/identity.ts';
import type { MapState } from '../../shared/map/input.ts';
import type { Item } from '../../shared/map/item.ts';
import { LAPTOP_VIEW } from '../../shared/map/layout/layout.ts';
import { Seats } from '../../shared/map/layout/seats.ts';
import { OVERLAYS } from '../../shared/map/overlays/index.ts';
import { buildScene } from '../../shared/map/scene.ts';
import { overlaysOf } from '../../shared/map/step-picture.ts';
import { estimateText } from '../../shared/map/typesetter.ts';
import { legibilityProblems } from '../../shared/map/legibility.ts';

export interface Picture {
  /** Also the links, which have words too. */
  readonly items: readonly Pick<Item, 'id' | 'target' | 'aliases' | 'label' | 'texts' | 'emphasis'>[];
  /** What overlaps, is cut off or hides a failure. */
  readonly faults?: readonly string[];
  readonly sentence?: string | undefined;
}

const asksForObjects = ({ view }: Step): boolean => view === 'objects' || view === 'labels';

/** The editor and the preview leave the picture as it was. */
export function showsObjects(step: Step, steps: readonly Step[]): boolean {
  const deciding = steps
    .slice(0, steps.findIndex(({ id }) => id === step.id) + 1)
    .findLast((one) => asksForObjects(one) || overlaysOf(one) || one.inside);
  return deciding !== undefined && asksForObjects(deciding);
}

export function pictureOfMap(state: MapState): Picture {
  const scene = buildScene({ ...state, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() });
  const sentences = OVERLAYS.filter(({ id }) => state.overlays.includes(id)).map(({ sentence }) => sentence?.(state));
  return {
    items: [...scene.items, ...scene.links],
    faults: legibilityProblems(scene),
    sentence: symptomSentence(state) ?? maskOf(state.heldBack)(sentences.find(Boolean) ?? ''),
  };
}

export function pictureOfObjects({ nodes }: ObjectGraph, { subject = [] }: Step): Picture {
  return {
    items: nodes.map(({ id, ref, status, detail, isMissing }) => ({
      id,
      target: isMissing ? undefined : ref,
      label: [ref.kind, ref.name, detail, status].filter(Boolean).join(' '),
      emphasis: isNamedBy(subject, { target: ref }) ? 'subject' : undefined,
    })),
  };
}
