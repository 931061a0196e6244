<script lang="ts">
  import type { Snippet } from 'svelte';

  let { eyebrow, title, children, footer }: { eyebrow: string; title: string; children: Snippet; footer: Snippet } =
    $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
<section aria-label="Task" tabindex="0">
  <p>{eyebrow}</p>
  <h1>{title}</h1>
  {@render children()}
</section>
<div class="footer">{@render footer()}</div>

<style>
  section {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 20px var(--gutter);
    overflow-y: auto;
    outline-offset: -2px;
    overflow-wrap: break-word;
  }
  p {
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
  }
  h1 {
    margin: 4px 0 16px;
    font-size: var(--size-5);
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .footer {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    padding: 10px var(--gutter);
    border-top: 1px solid var(--hairline);
  }
</style>
