import { assignColors, type DrawnPod, type OwnerColors } from './workloads.ts';

const KEY = 'workload-colors';
const MAX_SAVED = 200;

/** The colours of workloads, kept over restarts: when two names want one colour, only history says which has it. */
export class SavedColors {
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'>;
  #saved: OwnerColors;
  #shown: OwnerColors = new Map();

  constructor(storage: Pick<Storage, 'getItem' | 'setItem'>) {
    this.#storage = storage;
    this.#saved = parse(storage.getItem(KEY));
  }

  of(pods: readonly DrawnPod[]): OwnerColors {
    const colors = (this.#shown = assignColors(pods, this.#shown, this.#saved));
    if ([...colors].slice(0, MAX_SAVED).every(([workload, color]) => this.#saved.get(workload) === color))
      return colors;
    const others = [...this.#saved].filter(([workload]) => !colors.has(workload));
    this.#saved = new Map([...colors, ...others].slice(0, MAX_SAVED));
    this.#storage.setItem(KEY, JSON.stringify([...this.#saved]));
    return colors;
  }
}

function parse(text: string | null): OwnerColors {
  try {
    return new Map(JSON.parse(text ?? '[]') as [string, number][]);
  } catch {
    return new Map();
  }
}
