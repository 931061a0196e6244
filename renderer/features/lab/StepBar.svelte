<script lang="ts">
  import { Toolbar } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { useControls } from '../../state/calm-start.ts';
  import { useLab } from './lab.svelte.ts';

  let { onselect, children }: { onselect: (step: string) => void; children: Snippet } = $props();
  const shows = useControls();
  const lab = useLab();
  const { steps, stepsDone, setup } = $derived(lab.chapter);
  const current = $derived(steps.findIndex(({ id }) => id === lab.currentStep));
</script>

<div class="bar">
  <span role="status" aria-live="off">
    {#if setup.state === 'pending'}{setup.message ?? 'Getting its cluster ready'}…
    {:else if current >= 0}Step {current + 1} of {steps.length}
    {:else}{stepsDone} of {steps.length} done{/if}
  </span>
  {#if shows('steps')}
    <Toolbar.Root class="segments" aria-label="Steps">
      {#each steps as { id, state, title }, index (id)}
        {const label = $derived(`Go to step ${index + 1} (${state})`)}
        <Toolbar.Button
          data-step={state}
          aria-label={label}
          title={title ?? label}
          aria-current={index === current ? 'step' : undefined}
          onclick={() => onselect(id)}
        />
      {/each}
    </Toolbar.Root>
  {/if}
  {@render children()}
</div>

<style>
  .bar {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    height: 36px;
    padding: 0 var(--gutter);
    border-bottom: 1px solid var(--hairline);
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .bar :global(.segments) {
    display: flex;
    flex: 1;
    min-width: 0;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .bar :global .segments {
    button {
      flex: 1;
      min-width: 0;
      height: 24px;
      padding: 0 2px;
      border: 0;
      outline-offset: -2px;
      background: none;
      color: var(--hairline);
    }
    button::before {
      display: block;
      height: 4px;
      border-radius: 2px;
      background: currentColor;
      content: '';
    }
    button:hover::before,
    [aria-current]::before {
      height: 6px;
      border-radius: 3px;
    }
    button[aria-current] {
      color: var(--accent);
    }
    button[data-step='done'] {
      color: var(--good);
    }
    button[data-step='skipped']::before {
      background: repeating-linear-gradient(90deg, var(--muted) 0 2px, transparent 2px 5px);
    }
  }
  @media (forced-colors: active) {
    .bar :global(.segments button::before) {
      forced-color-adjust: none;
      background: none;
      border: 1px solid CanvasText;
    }
    .bar :global(.segments button[data-step='done']::before) {
      background: CanvasText;
    }
  }
</style>
