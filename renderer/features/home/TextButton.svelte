<script lang="ts">
  import type { Snippet } from 'svelte';

  let { onclick, children }: { onclick: () => unknown; children: Snippet } = $props();
</script>

<button type="button" {onclick}>{@render children()}</button>

<style>
  button {
    padding: 4px 0;
    border: 0;
    background: none;
    color: var(--accent);
    font: inherit;
    text-align: left;
  }
  button:hover {
    text-decoration: underline;
  }
  @media (forced-colors: active) {
    button {
      color: LinkText;
      text-decoration: underline;
    }
  }
</style>
