<script lang="ts">
  import type { RecordedRound } from '../../../app/contracts/practice/index.ts';
  import RecordedSituation from './RecordedSituation.svelte';

  /** The body of the book's page on What if. */
  const { rounds }: { rounds: readonly RecordedRound[] } = $props();
</script>

{#each rounds as { title, anchor, situations } (anchor)}
  <h2 id={anchor}>{title}</h2>
  {#each situations as situation (situation.id)}<RecordedSituation {situation} />{/each}
{/each}
