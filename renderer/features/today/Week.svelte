<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import type { TodayOverview } from '../../../app/contracts/practice/index.ts';
  import { count } from '../../ui/format.ts';

  const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

  let { week }: { week: TodayOverview['week'] } = $props();
  const practiced = $derived(DAYS.filter((_, index) => week[index]?.isPracticed));
</script>

<div class="week">
  <span class="days" role="img" aria-label="Practised on: {practiced.join(', ') || 'no day yet'}">
    {#each week as { isPracticed, isToday }, index (index)}
      <span class={['day', { practiced: isPracticed, today: isToday }]} title={DAYS[index]}>
        {#if isPracticed}<Check size={13} strokeWidth={3} />{:else}{DAYS[index]?.[0]}{/if}
      </span>
    {/each}
  </span>
  {practiced.length > 0 ? `Practised on ${count(practiced.length, 'day')} this week` : 'This week'}
</div>

<style>
  .week {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .days {
    display: flex;
    gap: 4px;
  }
  .day {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border: 1px solid var(--hairline);
    border-radius: 50%;
    background: var(--raised);
    font-size: var(--size-1);
  }
  .today {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 650;
  }
  .practiced {
    border-color: var(--good);
    background: var(--good-tint);
    color: var(--good);
  }
  .practiced.today {
    background: var(--good);
    color: var(--paper);
  }
</style>
