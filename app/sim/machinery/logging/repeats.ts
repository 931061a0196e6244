/** So often a line is written before it is thinned out. */
const IN_A_ROW = 3;
const THINNED_MS = 60_000;
const MAX_TOPICS = 500;

/** Keeps a fault that lasts for hours from filling a log: its line is written three times, and then once a minute. */
export class Repeats {
  readonly #topics = new Map<string, { count: number; seenAt: number; writtenAt: number }>();

  admits(topic: string, now: number): boolean {
    const known = this.#topics.get(topic);
    if (!known || now - known.seenAt > THINNED_MS) {
      if (this.#topics.size >= MAX_TOPICS) this.clear();
      this.#topics.set(topic, { count: 1, seenAt: now, writtenAt: now });
      return true;
    }
    known.seenAt = now;
    if (++known.count > IN_A_ROW && now - known.writtenAt < THINNED_MS) return false;
    known.writtenAt = now;
    return true;
  }

  clear(): void {
    this.#topics.clear();
  }
}
