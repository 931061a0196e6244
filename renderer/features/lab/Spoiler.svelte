<script lang="ts">
  import Html from './Html.svelte';

  /** Text that would answer an open question. A reader who only skims can still unfold it. */
  const { html }: { html: string } = $props();
</script>

<details>
  <summary>An explanation appears here after this step</summary>
  <Html {html} />
</details>

<style>
  details {
    margin: 16px 0;
  }
  summary {
    padding-block: 4px;
    color: var(--muted);
    font-size: var(--size-2);
    cursor: pointer;
  }
</style>
