<script lang="ts">
  import type { Health } from '../../app/contracts/explain/health.ts';

  let { health }: { health: Health } = $props();

  /** Each state has its own shape, so that none depends on colour. */
  const MARKS: Readonly<Record<Exclude<Health, 'none'>, string>> = {
    ready: 'M3.7 6.2l1.6 1.6 3-3.4',
    done: 'M3.7 6.2l1.6 1.6 3-3.4',
    waiting: 'M6 3.4V6l1.7 1.1',
    warning: 'M6 3.4v3M6 8.5v.1',
    failed: 'M4.2 4.2l3.6 3.6m0-3.6L4.2 7.8',
    terminating: 'M4 6h4',
    idle: '',
  };
</script>

{#if health !== 'none'}
  <svg class={health} width="12" height="12" aria-hidden="true">
    <circle cx="6" cy="6" r="5.3" /><path d={MARKS[health]} />
  </svg>
{/if}

<style>
  svg {
    flex: none;
    color: var(--muted);
    fill: none;
    stroke: currentColor;
    stroke-width: 1.3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .ready {
    color: var(--good);
  }
  .warning {
    color: var(--warn);
  }
  .failed {
    color: var(--bad);
  }
  .ready circle,
  .failed circle {
    fill: currentColor;
  }
  .ready path,
  .failed path {
    stroke: var(--paper);
  }
  .warning circle {
    fill: var(--warn-sign);
    stroke-width: 1;
  }
  .warning path {
    stroke: var(--on-warn-sign);
  }
</style>
