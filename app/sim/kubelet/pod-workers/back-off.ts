const FIRST_MS = 10_000;
const LONGEST_MS = 300_000;

/**
 * How long a container that ended waits for its next start: not at all the first time, then 10 s, doubling up to 5 min.
 * After twice that of peace it begins anew.
 *
 * models client-go/util/flowcontrol: Backoff, as kuberuntime's doBackOff asks it
 */
export class RestartBackOff {
  #updatedAt: number | undefined;
  /** What is waited since the end of the container before. */
  milliseconds = 0;

  reset(): void {
    this.#updatedAt = undefined;
  }

  /** `endedAt`: of its latest container that is known to have ended. Until when it waits; undefined: it starts now, and next time it waits for longer. */
  ask(endedAt: number | undefined, now: number): number | undefined {
    if (endedAt === undefined) return undefined;
    const isKnown = this.#updatedAt !== undefined && endedAt - this.#updatedAt <= 2 * LONGEST_MS;
    if (isKnown && now - endedAt < this.milliseconds) return endedAt + this.milliseconds;
    this.milliseconds = isKnown ? Math.min(2 * this.milliseconds, LONGEST_MS) : FIRST_MS;
    this.#updatedAt = now;
    return undefined;
  }
}
