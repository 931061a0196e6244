<script lang="ts">
  import type { DrawingSpecs } from '../../../../app/contracts/lab/drawing.ts';
  import Words from '../Words.svelte';
  import Shape from './Shape.svelte';
  import { lookUp, SIGNS } from './tones.ts';

  const { drawing }: { drawing: DrawingSpecs['grid'] } = $props();
</script>

<table>
  <thead>
    <tr>
      {#if drawing.corner}<th scope="col"><Words text={drawing.corner} /></th>{:else}<td></td>{/if}
      {#each drawing.columns as text, index (index)}<th scope="col"><Words {text} /></th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each drawing.rows as { label, cells }, row (row)}
      <tr>
        <th scope="row"><Words text={label} /></th>
        {#each cells as cell, column (column)}
          {#if typeof cell === 'string'}
            {const text = $derived(lookUp(drawing.words, cell) ?? cell)}
            {const tone = $derived(lookUp(drawing.tones, text) ?? 'quiet')}
            <td data-tone={tone} class="word">
              {#if SIGNS[tone]}<span class="sign" aria-hidden="true">{SIGNS[tone]}</span>{/if}<Words {text} />
            </td>
          {:else}
            <td data-tone="quiet">
              <div class="pods" data-tone={cell.tone}>
                {#each { length: cell.pods }, index (index)}<Shape size={20} />{/each}
                <span class="visually-hidden">{cell.pods} {cell.pods === 1 ? 'Pod' : 'Pods'}</span>
              </div>
              <Words text={cell.text} />
            </td>
          {/if}
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: calc(100% + 8px);
    margin: -4px;
    border-spacing: 4px;
    table-layout: fixed;
    overflow-wrap: break-word;
  }
  th {
    padding: 0;
    font-weight: 560;
  }
  thead th {
    color: var(--muted);
    font-weight: 500;
    vertical-align: bottom;
  }
  tr > :first-child {
    text-align: left;
  }
  tbody td {
    padding: 5px 2px;
    border-radius: var(--radius-m);
    background: var(--tint);
    color: var(--tone);
    text-align: center;
  }
  .word:not([data-tone='quiet']) {
    font-weight: 600;
  }
  .sign {
    margin-right: 4px;
  }
  .pods {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 3px;
    min-height: 20px;
  }
</style>
