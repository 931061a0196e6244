<script lang="ts">
  import type { ExamId } from '../../../app/contracts/practice/index.ts';
  import Meter from '../exam/Meter.svelte';
  import { practice } from '../practice/practice.svelte.ts';
  import { resultsText } from '../practice/words.ts';

  let { exam }: { exam: ExamId } = $props();

  const tasks = $derived(practice.overview?.exams[exam].tasks ?? []);

  function browse(domain: string): void {
    practice.exam = exam;
    practice.topic = domain;
  }
</script>

<section aria-label="Are you ready?">
  <h2>Are you ready?</h2>
  <p>The bars show what you solved without help. They do not predict your real exam’s result.</p>
  {#each practice.overview?.exams[exam].domains ?? [] as domain (domain.id)}
    <button type="button" onclick={() => browse(domain.id)}>
      <span class="title">{domain.title}<small>{domain.weight}% of the exam</small></span>
      <small class="results">{resultsText(tasks.filter((task) => task.domain === domain.id))}</small>
      <Meter percent={(100 * domain.mastered) / Math.max(1, domain.total)} tone="good" />
    </button>
  {/each}
</section>

<style>
  section {
    padding: 14px 8px 10px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--panel);
  }
  h2 {
    margin: 0 8px;
    font-size: var(--size-3);
    font-weight: 620;
  }
  p {
    margin: 2px 8px 6px;
  }
  p,
  small {
    color: var(--muted);
    font-size: var(--size-2);
  }
  button {
    display: grid;
    width: 100%;
    padding: 5px 8px 7px;
    border: 0;
    border-radius: var(--radius-m);
    outline-offset: -2px;
    background: none;
    font-size: var(--size-2);
    line-height: 1.35;
    text-align: start;
  }
  button:hover {
    background: var(--raised);
  }
  .title {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    font-weight: 550;
  }
  .title small {
    flex: none;
    font-weight: 400;
  }
  .results {
    margin-bottom: 4px;
  }
</style>
