<script lang="ts">
  import type { DrillView } from '../../../app/contracts/lab/index.ts';
  import Button from '../../ui/Button.svelte';
  import Html from './Html.svelte';
  import { useLab } from './lab.svelte.ts';
  import Task from './Task.svelte';

  let { drill }: { drill: DrillView } = $props();
  const lab = useLab();
  const outcomes = $derived({
    scored: drill.asksForName ? 'First try' : 'Fixed',
    helped: drill.asksForName ? 'Later, or with help' : 'With help',
    skipped: 'Skipped',
  });
  const sum = (of: 'mended' | 'total'): number => (drill.score ?? []).reduce((all, row) => all + row[of], 0);
</script>

{#if drill.calls.length === 0}<p class="later">
    The first incident begins when you have finished the steps above.
  </p>{/if}
{#each drill.calls as { step: id, report, cause, wasHelped }, index (id)}
  {const step = $derived(lab.chapter.steps.find((one) => one.id === id))}
  {#if step}
    {const isOpen = $derived(step.state === 'open')}
    <Task {step} html={report} title="Incident {index + 1}" finding={isOpen ? cause : undefined} />
    {#if wasHelped && !drill.asksForName}<p class="cause">
        You had help, such as a hint, the map or the reason against a wrong answer, so this incident does not count
        toward your score.
      </p>{/if}
    {#if cause && !isOpen}<div class="cause"><Html html={cause} /></div>{/if}
  {/if}
{/each}
{#if drill.score}
  <section aria-label="Score">
    <h2>{sum('mended')} of {sum('total')} {drill.asksForName ? 'named at the first try,' : 'fixed'} without help</h2>
    <table>
      <tbody>
        {#each drill.results ?? [] as { title, outcome, reread }, index (index)}
          <tr>
            <th scope="row">
              <Html inline html={title} />
              {#if reread}<span class="reread"><Html inline html="Reread: {reread}" /></span>{/if}
            </th>
            <td class={outcome}>{outcomes[outcome]}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="again">
      <Button onclick={() => lab.host.onplayagain(drill.id)}>Play again</Button>
      Incidents that you missed or have not seen come first.
    </p>
  </section>
{/if}

<style>
  .later {
    color: var(--muted);
  }
  .cause {
    margin: -8px 0 18px;
    padding: 0 16px;
    color: var(--muted);
    font-size: var(--size-3);
  }
  section {
    margin: 18px 0;
  }
  h2 {
    margin: 0 0 8px;
    font-size: var(--size-4);
    font-weight: 650;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 6px 0;
    border-top: 1px solid var(--hairline);
    font-weight: 400;
    text-align: left;
    vertical-align: baseline;
  }
  td {
    padding-left: 8px;
    color: var(--warn);
    text-align: right;
    white-space: nowrap;
  }
  .reread {
    display: block;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .again {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 12px;
    margin: 8px 0 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .scored {
    color: var(--good);
  }
</style>
