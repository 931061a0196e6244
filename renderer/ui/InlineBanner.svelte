<script lang="ts">
  import type { Snippet } from 'svelte';

  /** One line above a terminal, a file or a page, with the buttons that answer it. */
  let { warning = false, children, actions }: { warning?: boolean; children: Snippet; actions?: Snippet } = $props();
</script>

<div class={['banner', { warning }]}>
  <p role={warning ? 'alert' : 'status'}>{@render children()}</p>
  {@render actions?.()}
</div>

<style>
  .banner {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    padding: 4px 12px;
    border-bottom: 1px solid var(--hairline);
    background: var(--panel);
    font-size: var(--size-2);
  }
  .warning {
    background: var(--warn-tint);
  }
  p {
    flex: 1 1 200px;
    min-width: 0;
    margin: 2px 0;
    overflow-wrap: anywhere;
  }
</style>
