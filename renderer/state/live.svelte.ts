import { getAbortSignal } from 'svelte';
import { reasonOf } from '../../app/shared/defect.ts';

export interface Live<T> {
  /** Undefined until the first answer, and after an error. */
  readonly value: T | undefined;
  readonly error: string | undefined;
}

/**
 * Repeats a request while the calling component is mounted, one at a time. It starts again at once when state that
 * `load` reads changes. An equal answer changes nothing, so text selections survive. It rests while `load` makes no request,
 * and while the window is hidden.
 */
export function live<T>(
  load: () => Promise<T> | undefined,
  periodMs: number | ((last: T | undefined) => number) = 1_000,
): Live<T> {
  let value = $state.raw<T>();
  let error = $state<string>();
  $effect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const signal = getAbortSignal();
    async function refresh(): Promise<void> {
      const request = load();
      const [result] = await Promise.allSettled([request]);
      if (signal.aborted) return;
      const next = result.status === 'fulfilled' ? result.value : undefined;
      if (JSON.stringify(next) !== JSON.stringify(value)) value = next;
      error = result.status === 'rejected' ? reasonOf(result.reason) : undefined;
      if (request) timer = setTimeout(refreshWhenVisible, typeof periodMs === 'number' ? periodMs : periodMs(value));
    }
    function refreshWhenVisible(): void {
      if (document.hidden) document.addEventListener('visibilitychange', refreshWhenVisible, { once: true });
      else void refresh();
    }
    void refresh();
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', refreshWhenVisible);
    };
  });
  return {
    get value() {
      return value;
    },
    get error() {
      return error;
    },
  };
}
