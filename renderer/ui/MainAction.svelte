<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import type { Snippet } from 'svelte';

  /** The one thing that a page suggests. It takes the focus. */
  let { onclick, children }: { onclick: () => unknown; children: Snippet } = $props();
</script>

<button type="button" class="primary" {onclick} {@attach (button) => button.focus({ preventScroll: true })}>
  {@render children()}<ArrowRight size={16} />
</button>

<style>
  .primary {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    height: 42px;
    padding: 0 17px 0 19px;
    /* Forced colours draw it. */
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    background: var(--accent);
    color: var(--paper);
    font-weight: 600;
  }
  .primary:hover {
    background: color-mix(in srgb, var(--accent) 88%, var(--ink));
  }
</style>
