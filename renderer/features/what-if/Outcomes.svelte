<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import type { Observed, OutcomeQuestion } from '../../../app/contracts/practice/index.ts';

  interface Props {
    questions: readonly OutcomeQuestion[];
    /** A reader of the book may leave a question out. */
    prediction: readonly (string | null | undefined)[];
    /** Undefined while it plays. */
    observed: readonly Observed[] | undefined;
  }
  const { questions, prediction, observed }: Props = $props();
</script>

<table aria-label="Outcomes">
  <thead><tr><td></td><th scope="col">You said</th><th scope="col">Observed</th></tr></thead>
  <tbody>
    {#each questions as { label }, index (label)}
      {const said = $derived(prediction[index])}
      {const value = $derived(observed?.[index]?.value)}
      {const isJudged = $derived(value !== undefined && said !== undefined)}
      <tr class={isJudged ? (said === value ? 'right' : 'missed') : undefined}>
        <th scope="row">{label}</th>
        <td>
          <span>
            {said === null ? 'don’t know' : (said ?? '–')}
            {#if isJudged && said === value}<Check size={14} color="var(--good)" role="img" aria-label="right" />
            {:else if isJudged && said !== null}<X size={14} color="var(--warn)" role="img" aria-label="wrong" />{/if}
          </span>
        </td>
        <td class="observed">{value ?? '…'}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    margin: 0 0 12px;
    border-spacing: 0 3px;
    font-size: var(--size-2);
  }
  th,
  td {
    padding: 5px 8px;
    font-weight: 400;
    text-align: left;
  }
  thead :is(th, td) {
    padding-block: 0;
    color: var(--muted);
    white-space: nowrap;
  }
  tbody tr {
    background: var(--panel);
  }
  tbody th {
    border-radius: var(--radius-s) 0 0 var(--radius-s);
  }
  span {
    display: flex;
    align-items: center;
    gap: 4px;
    white-space: nowrap;
  }
  .observed {
    border-radius: 0 var(--radius-s) var(--radius-s) 0;
    font-weight: 650;
  }
  tbody .right {
    background: var(--good-tint);
  }
  tbody .missed {
    background: var(--warn-tint);
  }
</style>
