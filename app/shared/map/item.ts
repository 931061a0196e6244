// What the map is made of. The window draws items and links, and knows nothing of what they stand for.
import type { Health } from '../../contracts/explain/health.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Box, Point, TextStyle } from '../diagram/geometry.ts';

export type Tone = 'ink' | 'muted' | 'hue' | 'good' | 'warn' | 'bad';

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
    'container' | 'slot' | 'share' | 'level' | 'disk' | 'people' | 'rules' | 'fork' | 'power' | 'pulse' | 'health';
  readonly state?: Health | 'missing' | undefined;
  readonly version?: string | undefined;
}

/** A `frame` or `wall` lies around other items. No two others overlap. */
export type Shape = 'frame' | 'wall' | 'tag' | 'label' | 'card' | 'pod' | 'cell' | 'component' | 'station' | 'gauge';

export interface Item {
  /** The same in every scene: a component's id, `pod/NAMESPACE/NAME`, `node/NAME` or an object's key. */
  readonly id: string;
  readonly shape: Shape;
  readonly box: Box;
  /** All that it says, for screen readers, tooltips and the list. Decoration has none. */
  readonly label?: string | undefined;
  /** The heading under which the list shows it. */
  readonly place?: string | undefined;
  /** What selecting it inspects: an object, or a component's id. */
  readonly target?: ObjectRef | string | undefined;
  /** What a click does, if not that. */
  readonly does?: 'toggle-system' | 'open-actions' | 'show-objects';
  /** What a chapter may call it, besides its target: `Deployment/web` for one of its Pods. */
  readonly aliases?: readonly string[] | undefined;
  readonly texts?: readonly TextRun[];
  readonly glyphs?: readonly Glyph[];
  readonly state?: Health | 'stopped' | 'missing' | undefined;
  /** The kind of component whose colour it takes. */
  readonly hue?: string | undefined;
  /** The version of an app whose colour it takes. */
  readonly version?: string | undefined;
  readonly emphasis?: Emphasis | undefined;
  readonly isStandIn?: boolean;
  /** Where it comes from when it appears. */
  readonly origin?: Point | undefined;
}

export type Emphasis = 'acting' | 'involved' | 'subject' | 'receded';

export interface Link {
  readonly id: string;
  readonly points: readonly Point[];
  /** `wire`: a connection at rest. `cut`: one end is down. `ghost`: it has not happened, or is only a reference. */
  readonly state: 'wire' | 'cut' | 'idle' | 'used' | 'told' | 'ghost' | 'failed';
  readonly hue?: string | undefined;
  readonly end?: 'arrow' | 'cross' | 'bar' | undefined;
}

/** The way of one request. */
export interface Trip {
  readonly seq: number;
  readonly points: readonly Point[];
  readonly fails: boolean;
}

export const PLACES = {
  asked: 'What you asked for',
  controlPlane: 'Control plane',
  waiting: 'Pods without a node',
  outside: 'Outside the nodes',
  node: (name: string): string => `Node ${name}`,
} as const;
