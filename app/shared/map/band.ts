// The map folded into one row. Its items keep their ids, so they travel to the band and back.
import { right, sum, type Box, type MeasureText, type Size } from '../diagram/geometry.ts';
import { groupBy } from '../diagram/group-by.ts';
import { unavailableComponent } from '../diagram/nodes.ts';
import { podGlyphs } from './base/pod-face.ts';
import { badgeOn } from './figure.ts';
import { maskOf } from './held-back/mask.ts';
import { symptomOf } from './held-back/symptom.ts';
import type { MapState } from './input.ts';
import { PLACES, type Glyph, type Item } from './item.ts';
import type { MapScene } from './scene.ts';
import { LINE, quiet, strong, Typesetter, type Words } from './typesetter.ts';

const MARGIN = 12;
const GAP = 8;
const CHIP_HEIGHT = 34;
const SYMPTOM_WIDTH = 170;
const NAME_WIDTH = 110;
const POD_SIZE = 24;
/** A node keeps room for so many Pods, so that the first ones move nothing. */
const KEPT_SEATS = 3;
const COUNT_WIDTH = 36;
const SLOT = { size: 11, pitch: 13, most: 6 };

/** With several control plane nodes, these stand for them. */
const INSTANCE_CHIPS = { etcd: 'etcd', 'kube-apiserver': 'API' };

/** A node with its Pods, the Pods that have none, or a component's instances. */
interface Chip {
  readonly id: string;
  readonly title: Words;
  readonly node?: Item;
  readonly frame?: Item | undefined;
  readonly pods: readonly Item[];
}

const isPod = ({ shape }: Item): boolean => shape === 'pod' || shape === 'cell';
const urgencyOf = ({ state }: Item): number => ['waiting', 'failed'].indexOf(state ?? '');

export function foldToBand(scene: MapScene, state: MapState, size: Size, measure: MeasureText): MapScene {
  const type = new Typesetter(measure);
  const mask = maskOf(state.heldBack);
  const nameOf = (name: string): string => type.shortened(mask(name), NAME_WIDTH);
  const symptomWidth = Math.min(SYMPTOM_WIDTH, size.width / 3);
  const y = Math.round((size.height - CHIP_HEIGHT) / 2);
  const row: Box = { x: MARGIN, y, width: size.width - symptomWidth - MARGIN, height: CHIP_HEIGHT };

  const { chips, seats } = fitChips(chipsOf(scene, nameOf), row.width, type);
  const widths = chips.map((chip) => chipWidth(chip, seats, type));
  const forCards = { ...row, width: row.width - sum(widths) - GAP * chips.length };
  const items = foldCards(scene, forCards, nameOf, type);
  let x = Math.max(row.x, ...items.map(({ box }) => right(box) + GAP));
  for (const [index, chip] of chips.entries()) {
    items.push(...drawChip(chip, { ...row, x, width: widths[index]! }, seatsFor(chip.pods, seats), type));
    x += widths[index]! + GAP;
  }
  items.push(...drawSymptom(mask(troubleOf(scene, state)), { ...row, x, width: size.width - x }, type));

  // An element that changes its place in the list would jump instead of travelling.
  const order = new Map(scene.items.map(({ id }, index) => [id, index]));
  items.sort((a, b) => (order.get(a.id) ?? order.size) - (order.get(b.id) ?? order.size));
  return { ...scene, width: size.width, height: size.height, items, links: [], trips: [], wires: new Map() };
}

function chipsOf({ items, layout }: MapScene, nameOf: (name: string) => string): Chip[] {
  const byId = new Map(items.map((item) => [item.id, item]));
  const podsAt = groupBy(items.filter(isPod), ({ place }) => place);
  const waiting = podsAt.get(PLACES.waiting);
  const groups = Object.entries(layout.isReplicated ? INSTANCE_CHIPS : {}).map(([kind, title]): Chip => ({
    id: `frame/instances/${kind}`,
    title: quiet(title),
    pods: items.filter(({ id }) => id.startsWith(`${kind}/`)),
  }));
  const nodes = [...layout.nodes.values()].flatMap(({ node: { name, role } }): Chip[] => {
    const id = `frame/node/${name}`;
    const frame = byId.get(id);
    const pods = podsAt.get(PLACES.node(name)) ?? [];
    if (role !== 'worker' && pods.length === 0 && (layout.isReplicated || !frame?.state)) return [];
    const title = strong(nameOf(name), frame?.state === 'failed' ? 'bad' : 'ink');
    return [{ id, title, node: byId.get(`node/${name}`), frame, pods }];
  });
  const title = quiet(layout.nodes.size === 0 ? 'Pods' : 'No node yet');
  const tray = waiting ? [{ id: 'tray', title, frame: byId.get('tray'), pods: waiting }] : [];
  return [...groups.filter(({ pods }) => pods.length > 0), ...tray, ...nodes];
}

/** Chips give up seats until they fit. With too many nodes, one chip stands for all. */
function fitChips(each: readonly Chip[], width: number, type: Typesetter): { chips: readonly Chip[]; seats: number } {
  const together: Chip = {
    id: 'frame/nodes',
    title: strong('All Pods'),
    pods: each.flatMap(({ pods }) => pods.filter(isPod)),
  };
  for (const chips of [each, [together]])
    for (let seats = Math.floor(width / POD_SIZE); seats > 0; seats--)
      if (sum(chips.map((chip) => chipWidth(chip, seats, type) + GAP)) <= width) return { chips, seats };
  return { chips: [], seats: 0 };
}

/** Instances are never counted away. */
const seatsFor = (pods: readonly Item[], seats: number): number => (pods.every(isPod) ? seats : pods.length);

function chipWidth({ title, pods, node }: Chip, most: number, type: Typesetter): number {
  const seats = seatsFor(pods, most);
  const taken = Math.min(seats, Math.max(pods.length, node ? KEPT_SEATS : 0));
  return type.width(title) + 3 * GAP + taken * POD_SIZE + (pods.length > seats ? COUNT_WIDTH : 0);
}

function drawChip({ id, title, node, frame, pods }: Chip, box: Box, seats: number, type: Typesetter): Item[] {
  const top = box.y + (box.height - POD_SIZE) / 2;
  const head: Box = { x: box.x + GAP / 2, y: top, width: type.width(title) + 1.5 * GAP, height: POD_SIZE };
  const lineIn = (width: number, words: Words) =>
    type.line([[words]], { x: 0, y: (POD_SIZE - LINE) / 2, width }, 'middle');
  // Failure is never the detail that is dropped.
  const shown = pods.length > seats ? pods.toSorted((a, b) => urgencyOf(b) - urgencyOf(a)).slice(0, seats) : pods;
  const items: Item[] = [
    { id, shape: 'frame', ...frame, box, texts: [] },
    { id: `${id}/title`, shape: 'label', ...node, box: head, glyphs: [], texts: lineIn(head.width, title) },
    ...shown.map((pod, index) => foldPod(pod, right(head) + index * POD_SIZE, top)),
  ];
  const hidden = pods.length - shown.length;
  if (hidden === 0) return items;
  const count = { ...head, x: right(head) + seats * POD_SIZE, width: COUNT_WIDTH };
  const texts = lineIn(COUNT_WIDTH, quiet(`+${hidden}`));
  return [...items, { id: `${id}/more`, shape: 'label', box: count, label: `${hidden} more on the map`, texts }];
}

function foldPod(pod: Item, x: number, y: number): Item {
  const { state = 'ready' } = pod;
  const figure = { x: 1, y: 1, width: POD_SIZE - 2, height: POD_SIZE - 2 };
  const glyphs = isPod(pod)
    ? podGlyphs(figure, state === 'stopped' || state === 'missing' ? 'terminating' : state)
    : (pod.glyphs ?? []).map((glyph) =>
        glyph.kind === 'health' ? badgeOn(figure, glyph.state) : { ...glyph, ...figure },
      );
  return {
    ...pod,
    shape: isPod(pod) ? 'pod' : pod.shape,
    box: { x, y, width: POD_SIZE, height: POD_SIZE },
    figure,
    glyphs,
    texts: [],
    origin: undefined,
  };
}

/** What the step is about, what is in trouble and the workloads, as far as there is room. */
function foldCards({ items }: MapScene, room: Box, nameOf: (name: string) => string, type: Typesetter): Item[] {
  const slotsOf = ({ glyphs = [] }: Item): Glyph[] => glyphs.filter(({ kind }) => kind === 'slot');
  const worthOf = (card: Item): number =>
    urgencyOf(card) + 1 + Number(card.emphasis === 'subject') + Number(slotsOf(card).length > 0);
  const cards = items.filter((item) => item.shape === 'card' && worthOf(item) > 0);
  const folded: Item[] = [];
  let { x } = room;
  for (const card of cards.toSorted((a, b) => worthOf(b) - worthOf(a))) {
    if (typeof card.target !== 'object' || ['Pod', 'Node'].includes(card.target.kind)) continue;
    const kind = quiet(card.target.kind);
    const name = strong(nameOf(card.target.name));
    const slots = slotsOf(card);
    // A slot that is wider than high stands for several Pods.
    const isCountable = slots.length <= SLOT.most && slots.every(({ width, height }) => width <= height);
    const glyphs = (isCountable ? slots : []).map((slot, index): Glyph => {
      const left = 2 * GAP + type.width(name) + index * SLOT.pitch;
      return { ...slot, x: left, y: LINE + 4, width: SLOT.size, height: SLOT.size };
    });
    const texts = [kind, name].flatMap((words, line) =>
      type.line([[words]], { x: GAP, y: 3 + line * LINE, width: type.width(words) }),
    );
    const width = Math.max(...[...texts, ...glyphs].map(right)) + GAP;
    if (x + width + GAP > right(room)) break;
    folded.push({ ...card, box: { ...room, x, width }, texts, glyphs, origin: undefined });
    x += width + GAP;
  }
  return folded;
}

function troubleOf({ items }: MapScene, state: MapState): string {
  const unavailable = unavailableComponent(state.cluster.parts);
  if (unavailable) return `${unavailable} is unavailable.`;
  const stopped = items.filter((item) => item.shape === 'component' && item.state === 'stopped').length;
  const ofComponents = stopped === 1 ? 'A component is stopped.' : `${stopped} components are stopped.`;
  return symptomOf(state) ?? (stopped > 0 ? ofComponents : '');
}

function drawSymptom(symptom: string, room: Box, type: Typesetter): Item[] {
  if (symptom === '') return [];
  const texts = type.paragraph([strong(symptom, 'warn')], { x: 4, y: 0, width: room.width - 4 }).slice(0, 3);
  const height = texts.length * LINE;
  const box = { ...room, y: room.y + (room.height - height) / 2, height };
  return [{ id: 'symptom', shape: 'label', box, label: symptom, texts }];
}
