<script lang="ts">
  import type { Chip } from './labels.ts';

  /** `litKeys`: the labels by which the object matches a selector. */
  let { chips, litKeys = [] }: { chips: readonly Chip[]; litKeys?: readonly string[] | undefined } = $props();
</script>

<span class="chips">
  {#each chips as { text, key } (text)}
    <span class={['view-caption', { selector: !key, lit: key && litKeys.includes(key) }]} title={text}>{text}</span>
  {/each}
</span>

<style>
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 3px;
    width: 100%;
    padding-top: 2px;
  }
  .view-caption {
    padding: 0 4px;
    border-radius: 4px;
    background: var(--hover);
    color: var(--ink);
    line-height: 15px;
  }
  .selector {
    background: none;
    box-shadow: inset 0 0 0 1px var(--edge);
  }
  .lit {
    background: var(--accent);
    color: var(--paper);
  }
</style>
