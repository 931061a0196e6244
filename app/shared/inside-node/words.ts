// What the three parts of a node's drawing share.
import type { UnitActivity } from '../../contracts/inspection/node-facts.ts';

/** `differs`: what is in effect is not what was asked for. `quiet`: there is nothing, or it is not known. */
export type Tone = 'plain' | 'quiet' | 'good' | 'differs' | 'failed';

export interface Words {
  readonly text: string;
  readonly tone: Tone;
}

export const plain = (text: string): Words => ({ text, tone: 'plain' });
export const quiet = (text: string): Words => ({ text, tone: 'quiet' });
export const good = (text: string): Words => ({ text, tone: 'good' });
export const differs = (text: string): Words => ({ text, tone: 'differs' });
export const failed = (text: string): Words => ({ text, tone: 'failed' });

export const UNKNOWN = quiet('cannot be read');

export const isTrouble = ({ tone }: Words): boolean => tone === 'differs' || tone === 'failed';

export const ACTIVITY: Readonly<Record<UnitActivity, Words>> = {
  running: good('running'),
  stopped: failed('stopped'),
  failing: failed('keeps exiting'),
  'not-installed': quiet('not installed'),
};

/** A component, drawn as a sphere. */
export interface Actor {
  /** Undefined if that is not known. */
  readonly isRunning: boolean | undefined;
  readonly state: Words;
}

/** What the reader wants to see, and in how much room. */
export interface NodeFocus {
  /** What is unfolded: a Pod, groups and rows of the set-up, or a Service. */
  readonly details: readonly string[];
  /** The Pods that a step is about, as `name` or `namespace/name`. */
  readonly subject: readonly string[];
  /** Of Pods and nodes, by their address. */
  readonly names: Readonly<Record<string, string>>;
  /** In pixels. What does not fit is folded. */
  readonly height: number;
}

/** As a detail, it folds nothing away. */
export const EVERYTHING = '*';

/** Of a path, an image or `namespace/name`. */
export const lastPart = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const socket = ({ address, port }: { address: string; port?: number | undefined }): string =>
  port ? `${address}:${port}` : address;

export const namespaceOf = (key: string): string => key.slice(0, key.indexOf('/'));

export { counted } from '../counted.ts';

/** In its largest unit only, so that the text seldom changes. */
export function roughly(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1_000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(seconds / 86_400)} days`;
}
