// The components' switches. They lie over the scene, because most of them show only on hover and focus.
import type { Point } from '../diagram/geometry.ts';
import { center, right } from '../diagram/geometry.ts';
import { kindOf, nodeOfAgent, spokenName } from '../diagram/parts.ts';
import { actionsOn, powerAction, type Action } from './actions.ts';
import type { MapState } from './input.ts';
import type { Item } from './item.ts';

/** From the centre of a switch to the edge that it stands at. */
const INSET = 13;
const OVERHANG = 3;

export interface Switch {
  /** The id of its component's item. */
  readonly item: string;
  readonly at: Point;
  readonly label: string;
  readonly action: Action;
  /** It is shown all the time. */
  readonly isWaiting: boolean;
  /** The step asks for it. */
  readonly isNext: boolean;
}

export function switchOf(
  item: Item,
  { cluster, subject = [] }: Pick<MapState, 'cluster' | 'subject'>,
): Switch | undefined {
  const id = item.target;
  if (typeof id !== 'string' || item.does) return undefined;
  const own = actionsOn(id, cluster).find(({ words }) => words[1] === 'component');
  if (!own) return undefined;
  const isWaiting = item.state === 'off' && own.words[2] === 'start';
  // A learner who switches a cluster on means the kubelets of all workers.
  const isForAll = isWaiting && nodeOfAgent(id) !== undefined;
  return {
    item: item.id,
    at: placeOn(item),
    label: `${own.title} ${isForAll ? `${spokenName(kindOf(id))} on every worker` : spokenName(id)}`,
    action: isForAll ? powerAction(kindOf(id), false) : own,
    isWaiting,
    isNext: isWaiting && subject.includes(kindOf(id)),
  };
}

/** Beside a sphere, at the end of etcd's title, or at the top of the API server's bar. */
function placeOn({ box, figure, shape }: Item): Point {
  if (!figure) return { x: center(box).x, y: box.y + INSET };
  if (shape === 'label') return { x: right(box) - INSET, y: center(box).y };
  return { x: box.x + right(figure) + OVERHANG, y: box.y + center(figure).y };
}
