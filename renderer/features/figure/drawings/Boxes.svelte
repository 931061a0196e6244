<script lang="ts">
  import type { Box } from '../../../../app/contracts/lab/drawing.ts';
  import Words from '../Words.svelte';
  import Fan from './Fan.svelte';

  /** A box, with boxes inside it and boxes that branch off below it. */
  const { drawing }: { drawing: Box } = $props();
</script>

{#snippet boxes(box: Box)}
  {const { inside = [], below = [] } = $derived(box)}
  <div class={['box', { parent: below.length > 0 && inside.length === 0 }]} data-tone={box.tone}>
    <span class="name"><Words text={box.label} /></span>
    {#each box.detail as line, index (index)}<span class="detail">{line}</span>{/each}
    {#if box.text}<span class="text"><Words text={box.text} /></span>{/if}
    {#if inside.length > 0}
      <ul class="inside">
        {#each inside as inner, index (index)}<li>{@render boxes(inner)}</li>{/each}
      </ul>
    {/if}
  </div>
  {#if below.length > 0}
    <div class="fan"><Fan linked={below.map(() => true)} tone="quiet" /></div>
    <ul>
      {#each below as lower, index (index)}
        <li>
          {#if lower.via}<span class="via"><Words text={lower.via} /></span>{/if}
          {@render boxes(lower)}
        </li>
      {/each}
    </ul>
  {/if}
{/snippet}

{@render boxes(drawing)}

<style>
  .box[data-tone='quiet']:not(.parent) {
    background: var(--raised);
  }
  .box:not([data-tone='quiet']) > .name {
    color: var(--tone);
  }
  .parent {
    align-self: center;
    width: fit-content;
    margin-inline: auto;
    text-align: center;
  }
  .box .detail {
    letter-spacing: calc(var(--code-spacing) - 0.02em);
  }
  .text {
    display: block;
    color: var(--muted);
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 6px;
  }
  .box > .inside {
    margin: 6px -2px 2px;
  }
  li {
    display: flex;
    flex-direction: column;
  }
  .inside > li > .box:only-child {
    flex: 1;
  }
  .fan {
    --fan: 20px;
  }
  .via {
    color: var(--muted);
    font-weight: 560;
    text-align: center;
  }
</style>
