<script lang="ts" generics="Variant">
  import type { Snippet } from 'svelte';
  import { on } from 'svelte/events';

  /** Shows one variant in the room of the tallest, so that a choice never moves the text below. */
  interface Props {
    variants: readonly Variant[];
    shown: number;
    isLive?: boolean;
    children: Snippet<[Variant]>;
  }
  const { variants, shown, isLive = false, children }: Props = $props();
  /** A figure that appears, as at a chapter's end, is not read aloud. Only a choice in it is. */
  let isInUse = $state(false);

  function noticeUse(element: HTMLElement): () => void {
    return on(element.closest('figure') ?? element, 'focusin', () => (isInUse = true));
  }
</script>

<div class="steady" {@attach isLive && noticeUse}>
  <div aria-live={isLive ? (isInUse ? 'polite' : 'off') : undefined} aria-atomic={isLive ? 'true' : undefined}>
    <!-- A new element, because a browser's translator has replaced the text that Svelte would update. -->
    {#key isLive && shown}<div data-variant>{@render children(variants[shown]!)}</div>{/key}
  </div>
  {#if variants.length > 1}
    {#each variants as variant, index (index)}
      <div class="room" aria-hidden="true" inert>{@render children(variant)}</div>
    {/each}
  {/if}
</div>

<style>
  .steady {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .steady > div {
    grid-area: 1 / 1;
  }
  .room {
    visibility: hidden;
  }
  @media print, (scripting: none) {
    .room {
      display: none;
    }
  }
</style>
