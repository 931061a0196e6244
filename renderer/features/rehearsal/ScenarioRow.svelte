<script lang="ts">
  import type { RehearsalRow } from '../../../app/contracts/explain/rehearsal.ts';
  import { evidenceTime } from '../../../app/shared/rehearsal.ts';
  import RequestChart from '../../diagram/RequestChart.svelte';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useTerminals } from '../terminal/terminals.svelte.ts';

  interface Props {
    row: RehearsalRow;
    /** Stands in place of a result that is not there. */
    pending: string;
    onwatch: () => unknown;
  }
  const { row, pending, onwatch }: Props = $props();
  const { title, result, previous } = $derived(row);
  const session = $derived.by(useSession());
  const terminals = useTerminals();
</script>

<li aria-label={title}>
  <div class="words">
    <h3>{title}</h3>
    {#if result?.chapter && result.chapter !== session.id}
      {const command = $derived(`lab open ${result.chapter}`)}
      <button type="button" title="Type in the terminal: {command}" onclick={() => terminals.type(command)}>
        Learn the fix
      </button>
    {/if}
    {#if result}<p>{result.summary} {result.advice}</p>{/if}
    {#if result && result.evidence.length > 0}
      <details>
        <summary>Recorded times</summary>
        <dl>
          {#each result.evidence as moment (moment)}
            <dt>{evidenceTime(moment.afterMs)}</dt>
            <dd>{moment.text}</dd>
          {/each}
        </dl>
      </details>
    {/if}
  </div>
  <div>
    {#if result?.chart}
      {const marks = $derived(result.chart.marks.filter(({ kind }) => kind === 'command'))}
      <RequestChart chart={{ ...result.chart, marks }} colorOf={() => 'var(--accent)'} />
    {/if}
  </div>
  <div>
    {#if result}
      <strong class={result.verdict} title="{result.verdict}: {result.failed} of {result.sent} requests failed">
        {result.headline}
      </strong>
    {:else}
      <p>{pending}</p>
    {/if}
    {#if previous}<p>before: {previous.headline}</p>{/if}
  </div>
  <Button title="Watch: {title}" disabled={!result?.chart} onclick={onwatch}>Watch</Button>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) 132px auto;
    align-items: center;
    gap: 4px 14px;
    min-height: 52px;
    padding: 3px 10px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
    font-size: var(--size-2);
    line-height: 15px;
  }
  h3,
  strong {
    display: inline;
    font-size: var(--size-3);
    font-weight: 600;
    line-height: 18px;
  }
  p {
    margin: 0;
    color: var(--muted);
    overflow-wrap: anywhere;
  }
  summary {
    width: fit-content;
    color: var(--accent);
    cursor: pointer;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 1px 10px;
    margin: 2px 0 4px;
  }
  dt {
    color: var(--muted);
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  button {
    margin-left: 6px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font: inherit;
  }
  button:hover {
    text-decoration: underline;
  }
  .survived {
    color: var(--good);
  }
  .failed {
    color: var(--bad);
  }
  .unknown {
    color: var(--warn);
  }
  @container rehearsal (width < 620px) {
    li {
      grid-template-columns: minmax(0, 1fr) 132px auto;
    }
    .words {
      grid-column: 1 / -1;
    }
  }
</style>
