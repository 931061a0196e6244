<script lang="ts">
  import Check from '@lucide/svelte/icons/check';

  /** A ring that fills as `fraction` goes from 0 to 1. */
  let { fraction }: { fraction: number } = $props();
</script>

<span class={{ complete: fraction === 1 }}>
  {#if fraction === 1}<Check size={13} strokeWidth={2.5} />{:else}
    <svg viewBox="0 0 32 32" aria-hidden="true">
      <circle cx="16" cy="16" r="14.5" />
      <circle class="done" cx="16" cy="16" r="14.5" pathLength="1" stroke-dasharray="{fraction} 1" />
    </svg>
  {/if}
</span>

<style>
  span {
    position: relative;
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border-radius: 50%;
  }
  .complete {
    background: var(--good-tint);
    color: var(--good);
  }
  svg {
    position: absolute;
    inset: 0;
    rotate: -90deg;
    fill: none;
    stroke: var(--hairline);
    stroke-width: 2;
  }
  .done {
    stroke: var(--accent);
    stroke-width: 3;
  }
</style>
