import { mapKey } from '../../../base/collections/index.ts';
import type { DiskTimeline, Unsaved } from '../../machinery/nodes/hardware-records.ts';
import type { ContainerConfig, ContainerStatus, PodSandboxConfig } from '../cri.ts';

export interface SandboxRecord {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly state: 'ready' | 'not-ready';
  readonly createdAt: number;
  readonly ips: readonly string[];
}

/** A container's status, with its mounts by the names of their volumes. */
export interface ContainerRecord extends Pick<
  ContainerStatus,
  | 'id'
  | 'podSandboxId'
  | 'state'
  | 'createdAt'
  | 'startedAt'
  | 'finishedAt'
  | 'exitCode'
  | 'reason'
  | 'message'
  | 'resources'
> {
  readonly config: Omit<ContainerConfig, 'mounts' | 'sharedEnv'> & {
    /** The id of a record under `variables/`. Older records have all variables in `env`. */
    readonly sharedEnv?: string;
    readonly mounts: readonly (Omit<ContainerConfig['mounts'][number], 'source'> & { readonly source: string })[];
  };
}

/**
 * One machine's part of what outlives its power.
 *
 * ```
 *   /sim/worker-1/sandboxes/ID    at each change        /sim/worker-1/disks/…      what has changed, before
 *   /sim/worker-1/containers/ID   at each change        /sim/worker-1/logs/…       the timeline's next entry
 *   /sim/worker-1/images          at each change        /sim/worker-1/memory/…
 *   /sim/worker-1/variables/ID    once                  /sim/worker-1/processes/…
 * ```
 */
export class NodeRecords {
  readonly #records: DiskTimeline;
  readonly #prefix: string;

  /** @param owner a node, or `shared` */
  constructor(records: DiskTimeline, owner: string) {
    this.#records = records;
    this.#prefix = `/sim/${owner}/`;
  }

  put(key: string, record: object): void {
    this.#records.put(mapKey(this.#prefix + key), record);
  }

  delete(key: string): void {
    this.#records.delete(mapKey(this.#prefix + key));
  }

  saveBeforeNextEntry(unsaved: Unsaved): void {
    this.#records.saveBeforeNextEntry(unsaved);
  }

  /** @param kind `containers` */
  all<T>(kind: string): T[] {
    return this.list<T>(kind).map(([, record]) => record);
  }

  /** With their keys below the kind. */
  list<T>(kind: string): (readonly [key: string, record: T])[] {
    const prefix = `${this.#prefix}${kind}/`;
    return [...this.#records.list<T>(prefix)].map(([key, record]) => [key.slice(prefix.length), record]);
  }

  get<T>(key: string): T | undefined {
    return this.#records.get<T>(this.#prefix + key);
  }
}
