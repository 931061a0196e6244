// The components' switches. They lie over the scene, because most of them show only on hover and focus.
import { bottom, center, clamp, right, type Box, type Point } from '../diagram/geometry.ts';
import { kindOf, nodeOfAgent, spokenName } from '../diagram/parts.ts';
import { actionsOn, powerAction, type Action } from './actions.ts';
import type { MapState } from './input.ts';
import type { Item } from './item.ts';
import { isSwitchedOff } from './switched-off.ts';

/** From the centre of a switch to the edge that it stands at. */
const INSET = 13;
const OVERHANG = 3;
/** Of the disc that MapSwitch.svelte draws. */
const RADIUS = 9;
const NUDGES = Array.from({ length: 25 }, (_, index) => 2 * index - 24);
/** How a switch may move out of a name's way, the shortest way first. */
const DETOURS = NUDGES.flatMap((x) => NUDGES.map((y) => ({ x, y }))).sort(
  (a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y),
);

export interface Switch {
  /** The id of its component's item. */
  readonly item: string;
  readonly at: Point;
  readonly label: string;
  readonly action: Action;
  /** It is shown all the time. */
  readonly isWaiting: boolean;
  /** The step asks for it. Without a step, any switch that is off may be next. */
  readonly isNext: boolean;
}

/** @param items all of the scene, whose words the switch must leave readable */
export function switchOf(
  item: Item,
  items: readonly Item[],
  { cluster, subject = [] }: Pick<MapState, 'cluster' | 'subject'>,
): Switch | undefined {
  const id = item.target;
  if (typeof id !== 'string' || item.does) return undefined;
  const own = actionsOn(id, cluster).find(({ words }) => words[1] === 'component');
  if (!own) return undefined;
  const isWaiting = item.state === 'off' && own.words[2] === 'start';
  // A learner who switches a cluster on means the kubelets of all workers.
  const isForAll = isWaiting && nodeOfAgent(id) !== undefined;
  // A kubelet that waits for its runtime is drawn as off, but has been switched on.
  const isUnused = cluster.parts.some((part) => part.id === id && isSwitchedOff(part));
  return {
    item: item.id,
    at: placeOn(item, items),
    label: `${own.title} ${isForAll ? `${spokenName(kindOf(id))} on every worker` : spokenName(id)}`,
    action: isForAll ? powerAction(kindOf(id), false) : own,
    isWaiting,
    isNext: isWaiting && (subject.length === 0 ? isUnused : subject.includes(kindOf(id))),
  };
}

function placeOn(item: Item, items: readonly Item[]): Point {
  const words = items.flatMap(({ box, texts = [] }) =>
    texts.map((run): Box => ({ ...run, x: box.x + run.x, y: box.y + run.y })),
  );
  const isClear = (at: Point): boolean => words.every((box) => distance(at, box) >= RADIUS);
  const usual = usualPlaces(item);
  for (const { x, y } of DETOURS) {
    const clear = usual.map((at) => ({ x: at.x + x, y: at.y + y })).find(isClear);
    if (clear) return clear;
  }
  return usual[0]!;
}

/** On either side of a sphere, at the end of etcd's title, or at the top of the API server's bar. */
function usualPlaces({ box, figure, shape }: Item): Point[] {
  if (!figure) return [{ x: center(box).x, y: box.y + INSET }];
  if (shape === 'label') return [{ x: right(box) - INSET, y: center(box).y }];
  const y = box.y + center(figure).y;
  return [right(figure) + OVERHANG, figure.x - RADIUS].map((x) => ({ x: box.x + x, y }));
}

const distance = ({ x, y }: Point, box: Box): number =>
  Math.hypot(x - clamp(x, box.x, right(box)), y - clamp(y, box.y, bottom(box)));
