<script lang="ts">
  import type { RoundView } from '../../../app/contracts/practice/index.ts';

  let { round, number }: { round: RoundView; number: number } = $props();
  const results = $derived([...(round.predictions ?? []), ...round.results]);
  const noun = $derived(round.mode === 'what-if' ? 'Situation' : 'Rep');
  const label = $derived(`${noun} ${number} of ${round.mode === 'placement' ? 'at most ' : ''}${round.size}`);
</script>

<header>
  <span class="steps" aria-hidden="true">
    {#each { length: round.size }, index}
      <span class={results[index]?.result ?? (index === number - 1 ? 'current' : '')}></span>
    {/each}
  </span>
  {label}
</header>

<style>
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    height: 36px;
    padding: 0 var(--gutter);
    border-bottom: 1px solid var(--hairline);
    color: var(--muted);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  .steps {
    display: flex;
    flex: 1;
    gap: 3px;
  }
  .steps span {
    flex: 1;
    height: 5px;
    border-radius: 3px;
    background: var(--hairline);
  }
  .steps .current {
    background: var(--accent);
  }
  .steps :is(.pass, .helped) {
    background: var(--good);
  }
  .steps .met {
    background: var(--edge);
  }
  .steps .miss {
    background: repeating-linear-gradient(120deg, var(--warn) 0 1.5px, var(--warn-tint) 1.5px 4px);
  }
  @media (forced-colors: active) {
    .steps {
      forced-color-adjust: none;
    }
  }
</style>
