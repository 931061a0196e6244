<script lang="ts">
  import { diffArrays } from 'diff';
  import type { FieldChange } from '../../../../app/contracts/explain/object-details.ts';

  let { change, showManager }: { change: FieldChange; showManager: boolean } = $props();
  const parts = $derived(diffArrays(change.before?.split('\n') ?? [], change.after?.split('\n') ?? []));
  const heading = $derived(change.path + (showManager && change.manager ? ` (${change.manager})` : ''));
</script>

<!-- A long path breaks between its fields. -->
<p class="text note path">
  {#each heading.split(/(?<=[./])/) as field, index (index)}{field}<wbr />{/each}
</p>
{#each parts as { added, removed, value }, index (index)}
  {const sign = $derived((added && '+') || (removed && '−') || ' ')}
  {const text = $derived(value.map((line) => `${sign} ${line}`).join('\n'))}
  <div class={['text', { added, removed }]}>{text}</div>
{/each}

<style>
  p.path {
    margin-top: 4px;
  }
  div {
    padding: 0 6px;
  }
  .added {
    background: var(--good-tint);
  }
  .removed {
    background: var(--bad-tint);
  }
</style>
