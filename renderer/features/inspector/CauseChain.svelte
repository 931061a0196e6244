<script lang="ts">
  import CornerDownRight from '@lucide/svelte/icons/corner-down-right';
  import type { DiagnosisCause } from '../../../app/contracts/explain/diagnosis.ts';
  import Sentence from './Sentence.svelte';

  let { causes, lastLabel }: { causes: readonly DiagnosisCause[]; lastLabel: string } = $props();
</script>

<ol aria-label="Causes">
  {#each causes as { summary, object, component, evidence = [] }, index (index)}
    {const isLast = $derived(index === causes.length - 1)}
    <li class={{ last: isLast }}>
      <CornerDownRight size={13} />
      <div>
        <p>
          {#if isLast}<strong>{lastLabel}:</strong>{/if}
          <Sentence {summary} {object} {component} />
        </p>
        {#if isLast}
          {#each evidence as line (line)}<p class="text note">{line}</p>{/each}
        {:else if evidence.length > 0}
          <details>
            <summary class="note">Evidence</summary>
            {#each evidence as line (line)}<p class="text note">{line}</p>{/each}
          </details>
        {/if}
      </div>
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: 15px minmax(0, 1fr);
    gap: 8px;
    margin-top: 6px;
    padding: 0 10px;
  }
  li > :global(svg) {
    margin-top: 2px;
    color: var(--muted);
  }
  .last {
    padding: 8px 9px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  strong {
    font-weight: 650;
  }
  summary {
    width: fit-content;
    font-size: var(--size-1);
    cursor: pointer;
  }
  p.text {
    margin-top: 4px;
  }
</style>
