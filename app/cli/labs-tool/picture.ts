// What a laptop shows at a step, as far as the proofs look at it.
import type { ObjectGraph } from '../../contracts/explain/graph.ts';
import type { HeldBack, Step } from '../../contracts/lab/index.ts';
import { buildBand } from '../../shared/map/band.ts';
import { isNamedBy } from '../../shared/map/identity.ts';
import type { MapState } from '../../shared/map/input.ts';
import type { Item } from '../../shared/map/item.ts';
import { LAPTOP_VIEW } from '../../shared/map/layout/layout.ts';
import { Seats } from '../../shared/map/layout/seats.ts';
import { buildScene } from '../../shared/map/scene.ts';
import { sentencesOf } from '../../shared/map/sentences.ts';
import { overlaysOf } from '../../shared/map/step-picture.ts';
import { estimateText } from '../../shared/map/typesetter.ts';
import { legibilityProblems } from '../../shared/map/legibility.ts';

export interface Picture {
  /** Also the links, which have words too. */
  readonly items: readonly Pick<Item, 'id' | 'target' | 'aliases' | 'label' | 'texts' | 'emphasis'>[];
  /** What overlaps, is cut off or hides a failure. */
  readonly faults?: readonly string[];
  /** All that the bar under the map may say about this state. */
  readonly sentences?: readonly string[];
}

const LAPTOP_BAND = { width: 760, height: 52 };

const asksForObjects = ({ view }: Step): boolean => view === 'objects' || view === 'labels';

/** The editor and the preview leave the picture as it was. */
export function showsObjects(step: Step, steps: readonly Step[]): boolean {
  const deciding = steps
    .slice(0, steps.findIndex(({ id }) => id === step.id) + 1)
    .findLast((one) => asksForObjects(one) || overlaysOf(one) || one.inside);
  return deciding !== undefined && asksForObjects(deciding);
}

export function pictureOfMap(state: MapState): Picture {
  const input = { ...state, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() };
  if (state.heldBack?.includes('map')) return { items: buildBand(input, LAPTOP_BAND).items };
  const scene = buildScene(input);
  const { wait, overlay, ...sentences } = sentencesOf(state);
  // As an item, because a countdown passes every small number.
  const countdown = wait && !sentences.symptom ? [{ id: 'wait', label: wait.sentence }] : [];
  return {
    items: [...scene.items, ...scene.links, ...countdown],
    faults: legibilityProblems(scene),
    sentences: [...Object.values(sentences), overlay?.text].flatMap((sentence) => sentence ?? []),
  };
}

export function pictureOfObjects({ nodes }: ObjectGraph, { subject = [] }: Step, heldBack: HeldBack): Picture {
  const showsRules = !heldBack.includes('explanations');
  return {
    items: nodes.map(({ id, ref, status, rules = [], detail, isMissing }) => ({
      id,
      target: isMissing ? undefined : ref,
      label: [ref.kind, ref.name, detail, status, ...(showsRules ? rules : [])].filter(Boolean).join(' '),
      emphasis: isNamedBy(subject, { target: ref }) ? 'subject' : undefined,
    })),
  };
}
