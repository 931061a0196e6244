import type { LogQuery } from '../../contracts/explain/object-details.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import type { LogTail } from './log-tail.ts';

/** A program may have recovered since, which only reading its log again would show. */
const KEPT_MS = 60_000;

/** The log lines that Why has just read. The views read no logs, and with these they agree with its last answers. */
export class RecentLogs {
  readonly #logs = new Map<string, { readonly at: number; readonly lines: LogTail }>();
  readonly #sources: { readonly objects: ObjectSource };
  readonly #now: () => number;

  constructor(sources: { readonly objects: ObjectSource }, now: () => number) {
    this.#sources = sources;
    this.#now = now;
  }

  keep(query: LogQuery, lines: LogTail): void {
    for (const [key, { at }] of this.#logs) if (!this.#isFresh(at)) this.#logs.delete(key);
    this.#logs.set(this.#keyOf(query), { at: this.#now(), lines });
  }

  readonly get = (query: LogQuery): LogTail | undefined => {
    const log = this.#logs.size > 0 ? this.#logs.get(this.#keyOf(query)) : undefined;
    return log && this.#isFresh(log.at) ? log.lines : undefined;
  };

  /** After a rewind, a log is from the future. */
  #isFresh(at: number): boolean {
    const ageMs = this.#now() - at;
    return ageMs >= 0 && ageMs < KEPT_MS;
  }

  #keyOf({ pod, container, previous }: LogQuery): string {
    return `${this.#sources.objects.get(pod)?.metadata.uid}/${container}/${previous}`;
  }
}
