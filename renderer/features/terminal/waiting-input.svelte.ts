const ENTER = '\r';
const INTERRUPT = '\x03';

/** Keeps a command back until the cluster is ready for it. Typing goes on up to Enter, and what follows stays in order. */
export class WaitingInput {
  #waiting = $state<string>();
  readonly #write: (data: string) => void;

  constructor(write: (data: string) => void) {
    this.#write = write;
  }

  get isWaiting(): boolean {
    return this.#waiting !== undefined;
  }

  send(data: string, mustWait: boolean): void {
    if (data === INTERRUPT) this.discard();
    if (this.#waiting !== undefined) this.#waiting += data;
    else if (mustWait && data.endsWith(ENTER)) this.#waiting = data;
    else this.#write(data);
  }

  release(): void {
    const data = this.#waiting;
    this.discard();
    if (data !== undefined) this.#write(data);
  }

  discard(): void {
    this.#waiting = undefined;
  }
}
