// The map folded into one row. Its items keep their ids, so they travel to the band and back.
import { right, sum, type Box, type Size } from '../diagram/geometry.ts';
import { groupBy } from '../diagram/group-by.ts';
import { unavailableComponent } from '../diagram/nodes.ts';
import { kindOf } from '../diagram/parts.ts';
import { foldCards, GAP, NAME_WIDTH, objectOf, urgencyOf } from './band-cards.ts';
import { podGlyphs } from './base/pod-face.ts';
import { badgeOn } from './figure.ts';
import { filterMap } from './held-back/filter.ts';
import { symptomOf } from './held-back/symptom.ts';
import { isNamedBy } from './identity.ts';
import type { MapState, SceneInput } from './input.ts';
import { PLACES, type Item } from './item.ts';
import { buildScene, type MapScene } from './scene.ts';
import { LINE, quiet, strong, Typesetter, type Words } from './typesetter.ts';
import { failingComponents, titleOfReading } from '../diagram/architecture.ts';

const MARGIN = 8;
const CHIP_HEIGHT = 44;
const SYMPTOM_WIDTH = 130;
const POD_NAME_WIDTH = 100;
const MARKS_WIDTH = 330;
const POD_SIZE = 24;
/** A node keeps room for so many Pods, so that the first ones move nothing. */
const KEPT_SEATS = 3;
const COUNT_WIDTH = 36;
/** The cards of a step's subject leave the rest to the nodes. */
const CARDS_SHARE = 0.6;

/** With several control plane nodes, these stand for them. */
const INSTANCE_CHIPS = { etcd: 'etcd', 'kube-apiserver': 'API' };

/** A node with its Pods, the Pods that have none, or a component's instances. */
interface Chip {
  readonly id: string;
  readonly title: readonly Words[];
  readonly node?: Item | undefined;
  readonly frame?: Item | undefined;
  readonly pods: readonly Item[];
}

/** How much a chip shows of its Pods. */
interface Seating {
  readonly seats: number;
  readonly isNamed: (pod: Item) => boolean;
}

const isPod = ({ shape }: Item): boolean => shape === 'pod' || shape === 'cell';

/** While a step holds the map back, the band shows only what `kubectl get` shows at a glance. */
export function buildBand(input: SceneInput, size: Size): MapScene {
  const { heldBack = [] } = input;
  const isGlance = heldBack.includes('map');
  const state = isGlance ? filterMap({ ...input, overlays: [], details: [], heldBack: ['unreported'] }) : input;
  const scene = buildScene({ ...input, ...state });
  const shown = isGlance ? { ...scene, items: scene.items.flatMap((item) => atAGlance(item, state)) } : scene;
  const type = new Typesetter(input.measure);
  const folded = heldBack.includes('clues')
    ? drawVisitors(state, rowOf(size), type)
    : foldItems(shown, state, size, type, isGlance);
  const items = heldBack.includes('band') ? [] : folded;
  // An element that changes its place in the list would jump instead of travelling.
  const order = new Map(scene.items.map(({ id }, index) => [id, index]));
  items.sort((a, b) => (order.get(a.id) ?? order.size) - (order.get(b.id) ?? order.size));
  return { ...scene, ...size, items, links: [], trips: [], wires: new Map() };
}

/** An object keeps its kind and name, a Pod or node its STATUS, and a workload its slots. */
function atAGlance(item: Item, { cluster }: MapState): Item[] {
  const object = objectOf(item);
  if (item.shape === 'frame') return [{ ...item, label: undefined }];
  if (!object || item.shape === 'component') return [];
  const { kind, namespace, name } = object;
  const listed =
    kind === 'Pod'
      ? cluster.pods.find((pod) => pod.name === name && pod.namespace === namespace)
      : cluster.nodes.find((node) => kind === 'Node' && node.name === name);
  const label = [`${kind} ${name}`, listed?.status ?? []].flat().join(', ');
  return [{ ...item, label, state: listed && item.state }];
}

function rowOf({ width, height }: Size): Box {
  return { x: MARGIN, y: Math.round((height - CHIP_HEIGHT) / 2), width: width - MARGIN, height: CHIP_HEIGHT };
}

function foldItems(scene: MapScene, state: MapState, size: Size, type: Typesetter, isGlance: boolean): Item[] {
  const row = rowOf(size);
  const symptom = troubleOf(scene, state);
  const visitors = drawVisitors(state, row, type);
  const width = row.width - sum(visitors.map(({ box }) => box.width + GAP)) - (symptom ? SYMPTOM_WIDTH : 0);

  const marks = new Map(isGlance ? [] : state.cluster.nodes.map(({ name, marks }) => [name, wholeMarks(marks, type)]));
  const all = chipsOf(scene, marks, type);
  const inChips = new Set(all.flatMap(({ pods }) => pods));
  const others = scene.items.filter((item) => !inChips.has(item));
  const items = foldCards(others, state, { ...row, width: width * CARDS_SHARE }, type, isGlance);
  let x = Math.max(row.x, ...items.map(({ box }) => right(box) + GAP));
  const { chips, seating } = fitChips(all, row.x + width - x, state.subject ?? [], type);
  for (const chip of chips) {
    const box = { ...row, x, width: chipWidth(chip, seating, type) };
    items.push(...drawChip(chip, box, seating, type));
    x = right(box) + GAP;
  }
  for (const item of visitors) {
    items.push({ ...item, box: { ...item.box, x } });
    x += item.box.width + GAP;
  }
  return [...items, ...drawSymptom(symptom, { ...row, x, width: size.width - x }, type)];
}

/** A mark that has no room is left out: half of a taint would read as another one. */
function wholeMarks(marks: readonly string[] | undefined, type: Typesetter): string | undefined {
  const lines = marks?.map((_, index) => marks.slice(0, index + 1).join(' · '));
  return lines?.findLast((line) => type.width(quiet(line)) <= MARKS_WIDTH);
}

/** @param marks by node: its taints and labels */
function chipsOf(
  { items, layout }: MapScene,
  marks: ReadonlyMap<string, string | undefined>,
  type: Typesetter,
): Chip[] {
  const byId = new Map(items.map((item) => [item.id, item]));
  const podsAt = groupBy(items.filter(isPod), ({ place }) => place);
  const waiting = podsAt.get(PLACES.waiting);
  const groups = Object.entries(layout.isReplicated ? INSTANCE_CHIPS : {}).map(([kind, title]): Chip => ({
    id: `frame/instances/${kind}`,
    title: [quiet(title)],
    pods: items.filter(({ id }) => id.startsWith(`${kind}/`)),
  }));
  const nodes = [...layout.nodes.values()].flatMap(({ node: { name, role } }): Chip[] => {
    const id = `frame/node/${name}`;
    const frame = byId.get(id);
    const pods = podsAt.get(PLACES.node(name)) ?? [];
    if (role !== 'worker' && pods.length === 0 && (layout.isReplicated || !frame?.state)) return [];
    const title = [
      strong(type.shortened(name, NAME_WIDTH), frame?.state === 'failed' ? 'bad' : 'ink'),
      quiet(marks.get(name) ?? ''),
    ];
    return [{ id, title, node: byId.get(`node/${name}`), frame, pods }];
  });
  const title = [quiet('No node yet')];
  const tray = waiting ? [{ id: 'tray', title, frame: byId.get('tray'), pods: waiting }] : [];
  return [...groups.filter(({ pods }) => pods.length > 0), ...tray, ...nodes];
}

/** Chips give up Pods' names, then the nodes' marks, then seats. With too many nodes, one chip stands for all. */
function fitChips(
  each: readonly Chip[],
  width: number,
  subject: readonly string[],
  type: Typesetter,
): { chips: readonly Chip[]; seating: Seating } {
  const fits = (chips: readonly Chip[], seating: Seating): boolean =>
    sum(chips.map((chip) => chipWidth(chip, seating, type) + GAP)) <= width;
  const nameless = (): boolean => false;
  for (const isNamed of [isPod, (pod: Item): boolean => isPod(pod) && isNamedBy(subject, pod), nameless])
    if (fits(each, { seats: Infinity, isNamed })) return { chips: each, seating: { seats: Infinity, isNamed } };

  const unmarked = each.map((chip) => ({ ...chip, title: chip.title.slice(0, 1) }));
  const pods = each.flatMap((chip) => chip.pods.filter(isPod));
  for (const chips of [unmarked, [{ id: 'frame/nodes', title: [strong('All Pods')], pods }]])
    for (let seats = Math.floor(width / POD_SIZE); seats > 0; seats--)
      if (fits(chips, { seats, isNamed: nameless })) return { chips, seating: { seats, isNamed: nameless } };
  return { chips: [], seating: { seats: 0, isNamed: nameless } };
}

/** Instances are never counted away, and a failure is never the detail that is dropped. */
function seated(pods: readonly Item[], seats: number): readonly Item[] {
  if (pods.length <= seats || !pods.every(isPod)) return pods;
  return pods.toSorted((a, b) => urgencyOf(b) - urgencyOf(a)).slice(0, seats);
}

/** The hash of a Pod's template tells it from none of its neighbours. */
function captionOf(pod: Item, { isNamed }: Seating, type: Typesetter): Words {
  const name = isNamed(pod) ? (objectOf(pod)?.name ?? '') : '';
  return quiet(type.shortened(name.replace(/-[a-z\d]{8,10}-(?=[a-z\d]{5}$)/, '…'), POD_NAME_WIDTH, 'caption'), 'ink');
}

const seatWidth = (caption: Words, type: Typesetter): number =>
  POD_SIZE + (caption.text ? type.width(caption) + GAP : 0);

function chipWidth({ title, pods, node }: Chip, seating: Seating, type: Typesetter): number {
  const shown = seated(pods, seating.seats);
  const taken = sum(shown.map((pod) => seatWidth(captionOf(pod, seating, type), type)));
  const kept = node ? Math.min(seating.seats, KEPT_SEATS) * POD_SIZE : 0;
  return Math.max(type.width(...title), kept, taken + (shown.length < pods.length ? COUNT_WIDTH : 0)) + 2 * GAP;
}

function drawChip({ id, title, node, frame, pods }: Chip, box: Box, seating: Seating, type: Typesetter): Item[] {
  const head: Box = { x: box.x + GAP, y: box.y + 3, width: type.width(...title), height: LINE };
  const texts = type.line([title], { x: 0, y: 0, width: head.width });
  const items: Item[] = [
    { id, shape: 'frame', ...frame, box, texts: [] },
    { id: `${id}/title`, shape: 'label', ...node, box: head, glyphs: [], texts },
  ];
  const shown = seated(pods, seating.seats);
  const seat: Box = { x: head.x, y: head.y + LINE + 1, width: COUNT_WIDTH, height: POD_SIZE };
  const lineAt = (x: number, words: Words) =>
    type.line([[words]], { x, y: (POD_SIZE - LINE) / 2, width: type.width(words) });
  let { x } = seat;
  for (const pod of shown) {
    const caption = captionOf(pod, seating, type);
    const width = seatWidth(caption, type);
    items.push({ ...foldPod(pod), box: { ...seat, x, width }, texts: lineAt(POD_SIZE + 1, caption) });
    x += width;
  }
  const hidden = pods.length - shown.length;
  if (hidden === 0) return items;
  const label = `${hidden} more on the map`;
  return [
    ...items,
    { id: `${id}/more`, shape: 'label', box: { ...seat, x }, label, texts: lineAt(2, quiet(`+${hidden}`)) },
  ];
}

function foldPod(pod: Item): Item {
  const { state = 'ready' } = pod;
  const figure = { x: 1, y: 1, width: POD_SIZE - 2, height: POD_SIZE - 2 };
  const glyphs = isPod(pod)
    ? podGlyphs(figure, state === 'stopped' || state === 'off' || state === 'missing' ? 'terminating' : state)
    : (pod.glyphs ?? []).map((glyph) =>
        glyph.kind === 'health' ? badgeOn(figure, glyph.state) : { ...glyph, ...figure },
      );
  return { ...pod, shape: isPod(pod) ? 'pod' : pod.shape, figure, glyphs, origin: undefined };
}

function drawVisitors({ traffic }: MapState, row: Box, type: Typesetter): Item[] {
  if (traffic?.state !== 'on') return [];
  const visits = traffic.undrawnVisits ?? traffic.visits;
  const failed = visits.filter(({ failure }) => failure).length;
  // Visitors without an address send nothing, and "0 failed" would reassure.
  const failures = visits.length === 0 && !traffic.hanging ? 'none sent' : `${failed} failed`;
  const lines = [
    strong('Visitors'),
    quiet(`${visits.length - failed} answered`),
    quiet(failures, failed > 0 ? 'bad' : 'muted'),
  ];
  // Its width does not follow the numbers, so that nothing beside it moves.
  const width = type.width(quiet('000 answered')) + GAP;
  const texts = lines.flatMap((words, line) => type.line([[words]], { x: 2, y: 1 + line * LINE, width }));
  const label = `Visitors: ${lines[1]!.text}, ${lines[2]!.text}`;
  return [{ id: 'band/visitors', shape: 'label', box: { ...row, width }, label, texts }];
}

function troubleOf({ items }: MapScene, state: MapState): string {
  const unavailable = unavailableComponent(state.cluster.parts);
  if (unavailable) return `${unavailable} is unavailable.`;
  const [failing] = failingComponents(state.cluster.architecture);
  if (failing) return `${titleOfReading(failing)} is failing.`;
  const stopped = items.filter((item) => item.shape === 'component' && item.state === 'stopped');
  const [first, second] = stopped;
  if (!first) return symptomOf(state) ?? '';
  return symptomOf(state) ?? (second ? `${stopped.length} components are down.` : `${kindOf(first.id)} is down.`);
}

function drawSymptom(symptom: string, room: Box, type: Typesetter): Item[] {
  if (symptom === '') return [];
  const texts = type.paragraph([strong(symptom)], { x: 4, y: 0, width: room.width - 4 }).slice(0, 3);
  const height = texts.length * LINE;
  const box = { ...room, y: room.y + (room.height - height) / 2, height };
  return [{ id: 'symptom', shape: 'label', box, label: symptom, texts }];
}
