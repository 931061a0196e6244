import type { HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import type { LastKnown } from '../machinery/transport.ts';

const LAST_KNOWN = '/sim/last-known';

/** Most caches hold the same objects, so each is a list of positions in `objects`. */
interface SavedCaches {
  readonly objects: readonly object[];
  readonly caches: Readonly<Record<string, readonly number[]>>;
}

interface Cache {
  readonly key: string;
  readonly isOffline: () => boolean;
  readonly read: () => readonly object[] | undefined;
}

/**
 * Reopening, rewinding or copying a cluster starts every process again, which nothing in the cluster should notice.
 * A process that cannot reach the API server could not refill its caches, so they are saved for as long as that lasts.
 */
export class LastKnownCaches {
  readonly #records: HardwareRecords;
  readonly #caches = new Set<Cache>();
  readonly #recalled = new Map<string, readonly object[]>();
  #saved = new Map<string, readonly object[]>();

  constructor(records: HardwareRecords) {
    this.#records = records;
    const { objects = [], caches = {} } = records.get<SavedCaches>(LAST_KNOWN) ?? {};
    for (const [key, positions] of Object.entries(caches))
      this.#recalled.set(
        key,
        positions.flatMap((position) => objects[position] ?? []),
      );
    this.#saved = new Map(this.#recalled);
  }

  of(caller: string, isOffline: () => boolean): LastKnown {
    return {
      isOffline,
      recall: (name) => this.#recalled.get(`${caller} ${name}`),
      keep: (name, read) => {
        const cache = { key: `${caller} ${name}`, isOffline, read };
        this.#caches.add(cache);
        return {
          dispose: () => {
            this.#caches.delete(cache);
            // A process that really restarts remembers nothing.
            this.#recalled.delete(cache.key);
          },
        };
      },
    };
  }

  save(): void {
    const lists = new Map<string, readonly object[]>();
    for (const { key, isOffline, read } of this.#caches) {
      const list = isOffline() ? read() : undefined;
      if (list) lists.set(key, list);
    }
    const before = this.#saved;
    if (lists.size === before.size && [...lists].every(([key, list]) => isSame(list, before.get(key)))) return;
    this.#saved = lists;
    if (lists.size === 0) this.#records.delete(LAST_KNOWN);
    else this.#records.put(LAST_KNOWN, pack(lists));
  }
}

function isSame(list: readonly object[], other: readonly object[] | undefined): boolean {
  return list.length === other?.length && list.every((object, index) => object === other[index]);
}

function pack(lists: ReadonlyMap<string, readonly object[]>): SavedCaches {
  const objects = [...new Set([...lists.values()].flat())];
  const positions = new Map(objects.map((object, position) => [object, position]));
  const caches = [...lists].map(([key, list]) => [key, list.map((object) => positions.get(object)!)] as const);
  return { objects, caches: Object.fromEntries(caches) };
}
