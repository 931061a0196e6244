// What the API shows this user of the eight components. Each statement carries its evidence.
import type { ComponentName } from '../lab/view.ts';

export type ComponentPlace =
  /** It runs in a listed Pod. */
  | 'pod'
  /** It runs on a listed node, outside any Pod. */
  | 'node'
  /** It runs on no listed node. */
  | 'outside'
  /** Another program does its job. */
  | 'replaced'
  /** This cluster has none. */
  | 'absent'
  /** The user may not look, or the evidence allows several answers. */
  | 'unknown';

export interface StateReading {
  readonly state: 'working' | 'failing' | 'unknown';
  /** What was read, in whole sentences. It names no age, so it changes only when the facts do. */
  readonly evidence: string;
  /** The same in a few words, for the map: `renews its Lease`. */
  readonly brief: string;
  /** A kubectl command that shows the evidence. It only reads. */
  readonly command: string;
}

export interface InstanceReading extends StateReading {
  /** `embedded`: the program that contains it runs on this node. Undefined: its role was not read. */
  readonly role?: 'leader' | 'standby' | 'ready' | 'embedded' | undefined;
}

export interface ComponentReading extends StateReading {
  readonly name: ComponentName;
  readonly place: ComponentPlace;
  /** One or two sentences on its place, and on what shows it. */
  readonly where: string;
  /** The program that contains it (`k3s`) or replaces it (`Cilium`). */
  readonly program?: string | undefined;
  /** The nodes on which it was found. */
  readonly nodes?: readonly string[] | undefined;
  /** Nothing shows its state, and that is usual for such a cluster. The evidence then tells of its work. */
  readonly isNormal?: boolean | undefined;
  /** Its instances, by the names of their nodes. The component is failing if one of them is. */
  readonly onNodes?: Readonly<Record<string, InstanceReading>> | undefined;
}

export interface Architecture {
  /** All eight, in the order of `COMPONENT_NAMES`. */
  readonly components: readonly ComponentReading[];
  /** The nodes that are no plain workers, by name. */
  readonly roles?: Readonly<Record<string, 'control-plane' | 'etcd'>> | undefined;
  /** What this user may not see, as one sentence. */
  readonly hidden?: string | undefined;
  /** Why nothing can be read now. Every state is then unknown, and the places are those last read. */
  readonly outage?: string | undefined;
}
