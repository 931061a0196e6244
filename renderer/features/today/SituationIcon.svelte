<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import type { ListedSituation } from '../../../app/contracts/practice/index.ts';

  /** Whatever was played gets a tick, and a green one if every answer was right. */
  const { result }: { result: ListedSituation['result'] } = $props();
</script>

{#if result === 'pass'}<CircleCheck size={18} color="var(--good)" role="img" aria-label="All right" />
{:else if result}<Check size={18} role="img" aria-label="Played" />
{:else}<Circle size={18} color="var(--edge)" aria-hidden="true" />{/if}
