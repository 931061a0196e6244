<script lang="ts">
  import Timer from '@lucide/svelte/icons/timer';
  import { notices } from '../../state/notices.svelte.ts';
  import { count } from '../../ui/format.ts';
  import { TIME_NOTICE } from './exams.svelte.ts';
  import { formatCountdown } from './words.ts';

  /** It only shows the time. The cluster host ends the exam. */
  let { deadline }: { deadline: number } = $props();
  const MINUTE_MS = 60_000;
  const LOW_MS = 15 * MINUTE_MS;
  const CRITICAL_MS = 5 * MINUTE_MS;
  let now = $state(Date.now());
  const remainingMs = $derived(deadline - now);

  function tick(): void {
    const before = remainingMs;
    now = Date.now();
    if (remainingMs <= 0 || ![LOW_MS, CRITICAL_MS].some((mark) => before > mark && remainingMs <= mark)) return;
    notices.show({
      id: TIME_NOTICE,
      severity: 'warning',
      title: `${count(Math.ceil(remainingMs / MINUTE_MS), 'minute')} left`,
      message: 'When the time is up, the exam is graded as it stands.',
      timeoutMs: 20_000,
    });
  }

  $effect(() => {
    const timer = setInterval(tick, 250);
    return () => clearInterval(timer);
  });
</script>

<span role="timer" aria-label="Time left" class={{ low: remainingMs <= LOW_MS, critical: remainingMs <= CRITICAL_MS }}>
  <Timer size="1em" />{formatCountdown(remainingMs)}
</span>

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .low {
    color: var(--warn);
  }
  .critical {
    color: var(--bad);
  }
</style>
