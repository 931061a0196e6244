// What the map is made of. The window draws items and links, and knows nothing of what they stand for.
import type { Health } from '../../contracts/explain/health.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Box, Point, TextStyle } from '../diagram/geometry.ts';

/** `pending` tells of work in progress. It gets room as a warning does, and no colour. */
export type Tone = 'ink' | 'muted' | 'hue' | 'good' | 'pending' | 'warn' | 'bad';

const TEXT_TONES: Partial<Record<NonNullable<Item['state']>, Tone>> = {
  ready: 'ink',
  waiting: 'pending',
  warning: 'warn',
  failed: 'bad',
};

/** Of the words that tell an object's state. */
export const textToneOf = (state: Item['state']): Tone => (state && TEXT_TONES[state]) ?? 'muted';

/** One line of text that has been measured to fit. Its box is relative to its item. */
export interface TextRun extends Box {
  readonly text: string;
  readonly style: TextStyle;
  readonly tone: Tone;
  readonly isUpright?: boolean;
}

/** A small drawing. Its box is relative to its item. */
export interface Glyph extends Box {
  readonly kind:
    | 'pod'
    | 'container'
    | 'slot'
    | 'sphere'
    | 'planet'
    | 'disk'
    | 'wall'
    | 'rules'
    | 'balancer'
    | 'people'
    | 'fork'
    | 'names'
    | 'machine'
    | 'power'
    | 'pulse'
    | 'health'
    | 'track'
    | 'share';
  readonly state?: Item['state'];
  readonly version?: string | undefined;
  /** The directions in which a wall lets something pass. */
  readonly openings?: readonly ('in' | 'out')[];
}

/** A `frame`, `zone` or `wall` lies around other items. No two others overlap. */
export type Shape =
  'frame' | 'zone' | 'wall' | 'tag' | 'label' | 'card' | 'pod' | 'cell' | 'component' | 'station' | 'gauge';

export interface Item {
  /** The same in every scene: a component's id, `pod/NAMESPACE/NAME`, `node/NAME` or an object's key. */
  readonly id: string;
  readonly shape: Shape;
  readonly box: Box;
  /** The part that lines touch, relative to the box. */
  readonly figure?: Box;
  /** What a link calls it, if not by its target. */
  readonly name?: string;
  /** All that it says, for screen readers, tooltips and the list. Decoration has none. */
  readonly label?: string | undefined;
  /** The heading under which the list shows it. */
  readonly place?: string | undefined;
  /** What selecting it inspects: an object, or a component's id. */
  readonly target?: ObjectRef | string | undefined;
  /** What a click does, if not that. */
  readonly does?: 'toggle-system' | 'open-actions' | 'show-objects' | undefined;
  /** What a chapter may call it, besides its target: `Deployment/web` for one of its Pods. */
  readonly aliases?: readonly string[] | undefined;
  readonly texts?: readonly TextRun[];
  readonly glyphs?: readonly Glyph[];
  readonly state?: Health | 'stopped' | 'off' | 'missing' | undefined;
  /** The kind of component whose colour it takes. */
  readonly hue?: string | undefined;
  /** The version of an app whose colour it takes. */
  readonly version?: string | undefined;
  readonly emphasis?: Emphasis | undefined;
  readonly isStandIn?: boolean;
  /** Of a machine without power. */
  readonly isOff?: boolean;
  /** Where it comes from when it appears. */
  readonly origin?: Point | undefined;
}

export type Emphasis = 'acting' | 'involved' | 'subject' | 'receded';

export interface Link {
  readonly id: string;
  /** The ids of the items at its ends. */
  readonly from: string;
  readonly to: string;
  /** What stands between their names in a sentence: `sends requests to`. */
  readonly verb: string;
  /** That sentence, for screen readers and the list. A finished scene has it. */
  readonly label?: string;
  readonly points: readonly Point[];
  /** Where a network cut is marked. */
  readonly cutAt?: Point | undefined;
  /** It passes over the items on its way, and has nothing to do with them. */
  readonly isOnTop?: boolean;
  /** `wire`: a connection at rest. `cut`: one end is down. `ghost`: it has not happened, or is only a reference. */
  readonly state: 'wire' | 'cut' | 'idle' | 'used' | 'told' | 'ghost' | 'failed';
  readonly hue?: string | undefined;
  readonly start?: 'bar';
  readonly end?: 'arrow' | 'cross' | 'bar' | undefined;
}

/** The way of one request. */
export interface Trip {
  readonly seq: number;
  readonly points: readonly Point[];
  readonly fails: boolean;
  /** Of the Pod that answers. */
  readonly version?: string | undefined;
}

export const PLACES = {
  asked: 'What you asked for',
  controlPlane: 'Control plane',
  waiting: 'Pods without a node',
  message: 'This hop',
  outside: 'Outside the nodes',
  node: (name: string): string => `Node ${name}`,
} as const;
