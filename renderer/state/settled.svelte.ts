import { untrack } from 'svelte';

/**
 * A value that many elements read, and that seldom changes although its inputs often do. With `$derived`, Svelte visits
 * every reader whenever an input changes.
 */
export function settled<T>(compute: () => T, isSame: (a: T, b: T) => boolean = Object.is): { readonly value: T } {
  let last = untrack(compute);
  let value = $state.raw(last);
  $effect.pre(() => {
    const next = compute();
    if (isSame(last, next)) return;
    last = next;
    value = next;
  });
  return {
    get value() {
      return value;
    },
  };
}
