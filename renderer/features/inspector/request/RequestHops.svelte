<script lang="ts">
  import type { Architecture } from '../../../../app/contracts/explain/architecture.ts';
  import type { RequestHop } from '../../../../app/contracts/explain/request-path.ts';
  import { titleOfStage } from '../../../../app/shared/diagram/architecture.ts';
  import Sentence from '../Sentence.svelte';

  let { hops, architecture }: { hops: readonly RequestHop[]; architecture: Architecture | undefined } = $props();
</script>

<ol aria-label="Path of the request">
  {#each hops as { stage, summary, object, isDropped }, index (index)}
    {const title = $derived(titleOfStage(stage, architecture))}
    <li class={{ dropped: isDropped }}>
      <span class="number">{index + 1}</span>
      <p><strong>{isDropped ? `Dropped at ${title}` : title}</strong> <Sentence {summary} {object} /></p>
    </li>
  {/each}
</ol>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: 10px;
    padding-bottom: 8px;
  }
  li:not(:last-child)::before {
    position: absolute;
    inset: 18px auto 0 8px;
    width: 2px;
    background: var(--edge);
    content: '';
  }
  .number {
    height: 18px;
    border-radius: 50%;
    background: var(--good);
    color: var(--paper);
    font: 600 var(--size-1) / 18px var(--sans);
    text-align: center;
  }
  strong {
    display: block;
    font-weight: 600;
  }
  .dropped .number {
    border-radius: 4px;
    background: var(--bad);
  }
  .dropped strong {
    color: var(--bad);
  }
</style>
