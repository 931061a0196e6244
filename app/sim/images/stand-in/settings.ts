import type { StandInBehavior } from '../../../contracts/explain/stand-in.ts';
import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';
import { normalizeReference, splitReference } from '../catalogue.ts';

export const KEY = '/sim/stand-in-settings';

type Settings = Partial<StandInBehavior>;

const hasVersion = (image: string): boolean => /:[^/]*$/.test(image);

/** How the learner wants stand-ins to behave, by image or by repository. Stored with the cluster. */
export class StandInSettings {
  readonly #records: () => HardwareRecords;

  constructor(records: () => HardwareRecords) {
    this.#records = records;
  }

  get #all(): Readonly<Record<string, Settings>> {
    return this.#records().get(KEY) ?? {};
  }

  of(image: string): Settings {
    const all = this.#all;
    return { ...all[splitReference(image).repository], ...all[normalizeReference(image)] };
  }

  /** @param change undefined: forget the settings */
  change(image: string, change: Settings | undefined): void {
    const name = hasVersion(image) ? normalizeReference(image) : splitReference(image).repository;
    // The latest change wins, so one for a repository also reaches the tags that have settings of their own.
    const isMeant = (other: string): boolean => other === name || splitReference(other).repository === name;
    const all: Record<string, Settings> = { [name]: {}, ...this.#all };
    for (const other of Object.keys(all).filter(isMeant)) all[other] = change ? { ...all[other], ...change } : {};
    this.#records().put(KEY, all);
  }
}
