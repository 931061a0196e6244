// The cards at the start of the band: the components and objects that a step is about, and what is in trouble.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { right, type Box } from '../diagram/geometry.ts';
import { groupBy } from '../diagram/group-by.ts';
import { objectKey } from '../diagram/object-key.ts';
import { nodeOfAgent, nodeOfInstance, partInfo } from '../diagram/parts.ts';
import { subjectUids } from '../diagram/subject.ts';
import { wantedStatus } from '../diagram/wanted-status.ts';
import { drawnPods } from '../diagram/workloads.ts';
import { isNamedBy } from './identity.ts';
import type { MapState } from './input.ts';
import { textToneOf, type Glyph, type Item } from './item.ts';
import { componentState } from './overlays/components/captions.ts';
import { LINE, quiet, strong, type Typesetter, type Words } from './typesetter.ts';

export const GAP = 6;
export const NAME_WIDTH = 110;
const SLOT = { size: 11, pitch: 13, most: 6 };

/** Three lines, of which slots may replace the last. */
interface Face {
  readonly item: Item;
  readonly lines: readonly Words[];
  readonly glyphs: readonly Glyph[];
}

export const urgencyOf = ({ state }: Item): number => ['waiting', 'warning', 'failed'].indexOf(state ?? '');
export const objectOf = ({ target }: Item): ObjectRef | undefined => (typeof target === 'object' ? target : undefined);
const slotsOf = ({ glyphs = [] }: Item): Glyph[] => glyphs.filter(({ kind }) => kind === 'slot');

/** While the map is held back, a workload has no state of its own, but its slots still show that a Pod is wanting. */
function urgencyOfCard(item: Item): number {
  const lacksPod = slotsOf(item).some(({ state }) => state === 'waiting' || state === 'failed' || state === 'missing');
  return Math.max(urgencyOf(item), lacksPod ? 0 : -1);
}

/** As many as fit into `room`. */
export function foldCards(
  items: readonly Item[],
  state: MapState,
  room: Box,
  type: Typesetter,
  isGlance: boolean,
): Item[] {
  const folded: Item[] = [];
  let { x } = room;
  for (const { item, lines, glyphs } of [
    ...objectFaces(items, state, type, isGlance),
    ...componentFaces(items, state),
  ]) {
    const texts = lines.flatMap((words, line) =>
      type.line([[words]], { x: GAP, y: 1 + line * LINE, width: type.width(words) }),
    );
    const box = { ...room, x, width: Math.max(...[...texts, ...glyphs].map(right)) + GAP };
    if (right(box) > right(room)) break;
    const { id, label, place, target, aliases, state: health, emphasis, version, hue } = item;
    const identity = { id, label, place, target, aliases, state: health, emphasis, version, hue };
    folded.push({ ...identity, shape: 'card', box, texts, glyphs });
    x = right(box) + GAP;
  }
  return folded;
}

/** Of the agents that every node has, those beside the step's Pods get room first, with those that are down. */
function componentFaces(items: readonly Item[], { subject = [], cluster }: MapState): Face[] {
  const parts = new Map(cluster.parts.map((part) => [part.id, part]));
  const uids = subjectUids(subject, cluster, drawnPods(cluster));
  const hosts = new Set(cluster.pods.filter(({ uid }) => uids.has(uid)).map(({ node }) => node));
  const isBystander = ({ id }: Item): boolean =>
    nodeOfAgent(id) !== undefined && !hosts.has(nodeOfAgent(id)) && parts.get(id)!.running;
  return items
    .filter((item) => item.target === item.id && parts.has(item.id) && isNamedBy(subject, item))
    .sort((a, b) => Number(isBystander(a)) - Number(isBystander(b)))
    .map((item) => {
      const { presence, spoken } = componentState(item.id, parts, cluster.provider);
      const isDown = presence === 'stopped' || presence === 'failing';
      const lines = [
        quiet(nodeOfAgent(item.id) ?? nodeOfInstance(item.id) ?? 'Control plane'),
        strong(partInfo(item.id).title, 'hue'),
        quiet(presence === 'running' ? presence : spoken, isDown ? 'bad' : 'ink'),
      ];
      return { item: isDown ? { ...item, state: 'failed' } : item, lines, glyphs: [] };
    });
}

/** The step's subject, however the map draws it, and then what is in trouble. Without a subject, the workloads. */
function objectFaces(items: readonly Item[], state: MapState, type: Typesetter, isGlance: boolean): Face[] {
  const { subject = [], cluster, records = [], marks = [], flags = [] } = state;
  const worthOf = (item: Item): number => {
    if (isNamedBy(subject, item)) return 5;
    return item.shape === 'card'
      ? urgencyOfCard(item) + 1 + Number(subject.length === 0 && slotsOf(item).length > 0)
      : 0;
  };
  const objects = items
    .filter((item) => !item.does && !['Pod', 'Node', undefined].includes(objectOf(item)?.kind) && worthOf(item) > 0)
    .toSorted((a, b) => worthOf(b) - worthOf(a) || Number(b.shape === 'card') - Number(a.shape === 'card'));
  const statuses = new Map([
    ...records.map(({ ref, status }) => [objectKey(ref), status] as const),
    ...(cluster.wanted ?? []).map(
      (view) => [objectKey(view.ref), wantedStatus(view.ref.kind, view).briefStatus] as const,
    ),
    ...flags.map(({ object, brief }) => [objectKey(object), brief] as const),
    ...marks
      .filter(({ isPast }) => !isPast)
      .map(({ object, wordings }) => [objectKey(object), wordings.at(-1)] as const),
  ]);
  return [...groupBy(objects, (item) => objectKey(objectOf(item)!))].map(([key, [first]]) => {
    const item = first!;
    const { kind, name } = objectOf(item)!;
    const slots = slotsOf(item);
    // A slot that is wider than high stands for several Pods.
    const isCountable = slots.length <= SLOT.most && slots.every(({ width, height }) => width <= height);
    const glyphs = (isCountable ? slots : []).map((slot, index): Glyph => {
      return { ...slot, x: GAP + index * SLOT.pitch, y: 2 * LINE + 2, width: SLOT.size, height: SLOT.size };
    });
    // Another object's status may be the next step's answer.
    const saysStatus = !isGlance && glyphs.length === 0 && (isNamedBy(subject, item) || item.state === 'warning');
    const status = saysStatus ? type.shortened(statuses.get(key) ?? '', NAME_WIDTH, 'caption') : '';
    const tone = item.state === 'warning' || item.state === 'failed' ? textToneOf(item.state) : 'ink';
    return { item, lines: [quiet(kind), strong(type.shortened(name, NAME_WIDTH)), quiet(status, tone)], glyphs };
  });
}
