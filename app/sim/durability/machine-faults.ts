// The cuts and the machines' power, as the timeline has them.
import { faultDeeds } from '../../cluster/past/fault-changes.ts';
import type { MachineFaults, NetworkCut } from '../../contracts/ipc/map.ts';
import { INSTANCES } from '../machinery/nodes/hardware-records.ts';
import { HardwareRecord, type Entry, type Image, type Item } from './image.ts';

export const CUTS = '/sim/cuts';

const isFaultKey = (key: string): boolean => key === CUTS || key.startsWith(INSTANCES);

export function faultsIn(items: ReadonlyMap<string, Item>): MachineFaults {
  const recordOf = <T>(key: string): T => HardwareRecord.of(items.get(key)!.value) as T;
  const machines = [...items.keys()].filter((key) => key.startsWith(INSTANCES));
  const off = machines.filter((key) => recordOf<{ state: string }>(key).state !== 'running');
  return {
    cuts: items.has(CUTS) ? recordOf<{ cuts: readonly NetworkCut[] }>(CUTS).cuts : [],
    off: off.map((key) => key.slice(INSTANCES.length)),
  };
}

/** Takes the entries after `base` in their order, and words what each does to a cut or to power: `powered off worker-1`. */
export function faultReader(base: Image): (entry: Entry) => readonly string[] {
  const records = new Map([...base.items].filter(([key]) => isFaultKey(key)));
  return ({ steps }) => {
    const changes = steps.filter(([key]) => isFaultKey(key));
    if (changes.length === 0) return [];
    const before = faultsIn(records);
    for (const [key, item] of changes) {
      if (item) records.set(key, item);
      else records.delete(key);
    }
    return faultDeeds(before, faultsIn(records));
  };
}
