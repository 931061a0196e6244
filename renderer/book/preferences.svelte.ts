import type { Goal } from '../../app/shared/goals/goal.ts';
import { GOALS } from '../../app/shared/goals/goals.ts';

export const STORAGE_KEY = 'orrery-book';

interface Stored {
  readonly theme?: 'light' | 'dark';
  readonly plan?: string | undefined;
  readonly unfoldsAll?: boolean;
}

/** What a reader of the website chose. A browser that refuses storage keeps it for the open page. */
class Preferences {
  #stored = $state.raw<Stored>({});

  get plan(): Goal | undefined {
    return Object.values(GOALS).find(({ id }) => id === this.#stored.plan);
  }

  get unfoldsAll(): boolean {
    return this.#stored.unfoldsAll === true;
  }

  load(): void {
    try {
      this.#stored = { ...(JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') as Stored) };
    } catch {
      // The defaults stand.
    }
  }

  change(part: Stored): void {
    // A control that was used before the script arrived reports that ahead of `load`.
    this.load();
    this.#stored = { ...this.#stored, ...part };
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify(this.#stored));
    } catch {
      // It still holds here.
    }
  }
}

export const preferences = new Preferences();
