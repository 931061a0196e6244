/** Random numbers from a seed: the same seed gives the same cluster. */
export interface Random {
  /** In [0, 1). */
  next(): number;
  /** A whole number in [0, bound). */
  int(bound: number): number;
}

/** Names and UIDs. */
export interface Ids {
  /** A version 4 UUID. */
  uuid(): string;
  /** What generateName appends: `length` characters out of Kubernetes' 27 safe ones. */
  suffix(length?: number): string;
  /** Lower-case hexadecimal, as container IDs are written. */
  hex(length: number): string;
}

/** sfc32, seeded through splitmix32: small, fast and good enough; not for secrets. */
export class SeededRandom implements Random {
  /** Three numbers, a counter and what was drawn last, in 32 bits each: as fields they would be numbers on the heap, made anew for each draw. */
  readonly #state = new Int32Array(5);

  constructor(seed: number) {
    let state = seed | 0;
    const mix = (): number => {
      state = (state + 0x9e3779b9) | 0;
      let z = state ^ (state >>> 16);
      z = Math.imul(z, 0x21f0aaad);
      z ^= z >>> 15;
      z = Math.imul(z, 0x735a2d97);
      return z ^ (z >>> 15);
    };
    this.#state.set([mix(), mix(), mix(), 1]);
  }

  next(): number {
    this.#draw();
    return (this.#state[4]! >>> 0) / 2 ** 32;
  }

  #draw(): void {
    const state = this.#state;
    const [a, b, c, counter] = [state[0]!, state[1]!, state[2]!, state[3]!];
    const t = (a + b + counter) | 0;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + t;
    state[3] = counter + 1;
    state[4] = t;
  }

  int(bound: number): number {
    this.#draw();
    return Math.floor(((this.#state[4]! >>> 0) / 2 ** 32) * bound);
  }
}

/** models k8s.io/apimachinery/pkg/util/rand: no vowels and no look-alikes, so no words appear. */
const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

const HEX = '0123456789abcdef';
const DASH = '-'.charCodeAt(0);
const VERSION = '4'.charCodeAt(0);

export class SeededIds implements Ids {
  #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Draws from `other` while the work lasts, which leaves the ids after it as they would be without it. */
  async aside(other: Random, work: () => Promise<void>): Promise<void> {
    const usual = this.#random;
    this.#random = other;
    await work().finally(() => (this.#random = usual));
  }

  uuid(): string {
    const text: number[] = [];
    for (let i = 0; i < 32; i++) {
      if (i === 8 || i === 12 || i === 16 || i === 20) text.push(DASH);
      text.push(HEX.charCodeAt(this.#random.int(16)));
    }
    text[14] = VERSION;
    text[19] = '89ab'.charCodeAt(this.#random.int(4));
    return String.fromCharCode(...text);
  }

  suffix(length = 5): string {
    return String.fromCharCode(...this.#codes(SAFE_ALPHABET, length));
  }

  hex(length: number): string {
    return String.fromCharCode(...this.#codes(HEX, length));
  }

  /** Codes first, one text of them all: put together letter by letter, V8 keeps each step, ten times the text's own size. */
  #codes(alphabet: string, length: number): number[] {
    const codes: number[] = [];
    for (let i = 0; i < length; i++) codes.push(alphabet.charCodeAt(this.#random.int(alphabet.length)));
    return codes;
  }
}
