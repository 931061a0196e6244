import { mapKey } from '../../../base/collections/index.ts';
import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';
import type { ContainerConfig, ContainerStatus, LogLine, PodSandboxConfig } from '../cri.ts';
import type { InodeRecord } from '../../linux/filesystem/tree-record.ts';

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

export interface VolumeRecord {
  readonly id: string;
  readonly kind: 'disk' | 'memory';
  readonly limitBytes?: number;
  readonly root: InodeRecord;
}

/** What files are written for: looked at every second, written when they changed. */
export interface Saved {
  readonly key: string;
  readonly version: number;
  /** About how much there is to write. */
  readonly bytes: number;
  /** Undefined: nothing of it needs keeping. */
  record(): object | undefined;
}

/** So much is written each time; what is larger has to rest accordingly. */
const BYTES_A_TURN = 256 * 1024;

/**
 * One machine's part of what outlives its power.
 *
 * ```
 *   /sim/worker-1/sandboxes/ID    at each change        /sim/worker-1/volumes/ID   as a disk is synced: every second or so,
 *   /sim/worker-1/containers/ID   at each change        /sim/worker-1/layers/ID    larger ones more rarely
 *   /sim/worker-1/images          at each change        /sim/worker-1/logs/ID
 *   /sim/worker-1/variables/ID    once
 * ```
 * What a container mounts is also written when the container is created.
 */
export class NodeRecords {
  readonly #records: HardwareRecords;
  readonly #prefix: string;
  readonly #saved = new Map<string, { version: number; rests: number }>();

  /** @param owner a node, or `shared` */
  constructor(records: HardwareRecords, owner: string) {
    this.#records = records;
    this.#prefix = `/sim/${owner}/`;
  }

  /** These are as they were read: nothing to write until they change, and what is not among them has no owner any more. */
  assume(found: Iterable<Saved>): void {
    for (const { key, version } of found) this.#saved.set(key, { version, rests: 0 });
    for (const kind of ['volumes/', 'layers/', 'logs/']) {
      for (const [key] of this.#records.list(this.#prefix + kind))
        if (!this.#saved.has(key.slice(this.#prefix.length))) this.#records.delete(key);
    }
  }

  put(key: string, record: object): void {
    this.#records.put(mapKey(this.#prefix + key), record);
  }

  delete(key: string): void {
    this.#saved.delete(key);
    this.#records.delete(this.#prefix + key);
  }

  /** @param kind `containers` */
  all<T>(kind: string): T[] {
    return [...this.#records.list<T>(`${this.#prefix}${kind}/`)].map(([, record]) => record);
  }

  get<T>(key: string): T | undefined {
    return this.#records.get<T>(this.#prefix + key);
  }

  /** Writes what changed since the last time; `all`: whatever its size. What is not named any more is forgotten. */
  save(found: Iterable<Saved>, all: boolean): void {
    const seen = new Set<string>();
    for (const saved of found) {
      seen.add(saved.key);
      this.write(saved, all);
    }
    for (const key of [...this.#saved.keys()]) if (!seen.has(key)) this.delete(key);
  }

  /** Writes it if it has changed, unless it is large and has to rest. */
  write({ key, version, bytes, record }: Saved, ignoresRest = false): void {
    const known = this.#saved.get(key) ?? { version: -1, rests: 0 };
    if (known.version === version) return;
    if (known.rests > 0 && !ignoresRest) {
      known.rests--;
      return;
    }
    this.#saved.set(key, { version, rests: Math.floor(bytes / BYTES_A_TURN) });
    const next = record();
    if (next) this.put(key, next);
    else this.#records.delete(this.#prefix + key);
  }
}

/** Lines that are kept of a log. */
const KEPT_LINES = 1_000;

/** Lines joined, with where each ends. */
export interface LogRecord {
  readonly at: readonly number[];
  readonly ends: readonly number[];
  /** Those that are of stderr. */
  readonly errors: readonly number[];
  readonly bytes: Uint8Array;
}

export function recordLog(lines: readonly LogLine[]): LogRecord {
  const kept = lines.slice(-KEPT_LINES);
  let end = 0;
  return {
    at: kept.map(({ at }) => at),
    ends: kept.map(({ bytes }) => (end += bytes.length)),
    errors: kept.flatMap(({ stream }, index) => (stream === 'stderr' ? [index] : [])),
    bytes: new Uint8Array(Buffer.concat(kept.map(({ bytes }) => bytes))),
  };
}

export function linesOf({ at, ends, errors, bytes }: LogRecord): LogLine[] {
  const isError = new Set(errors);
  return at.map((time, index) => ({
    at: time,
    stream: isError.has(index) ? 'stderr' : 'stdout',
    bytes: bytes.slice(ends[index - 1] ?? 0, ends[index]),
  }));
}
