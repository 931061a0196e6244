<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import type { JourneyState } from '../journey/journey.svelte.ts';

  /** A button that opens the replay stays the same element, so that it keeps the focus. */
  const { journeys }: { journeys: JourneyState } = $props();
  const { unit, beats, isPlaying, isReplaying } = $derived(journeys);
  const playLabel = $derived(isReplaying ? 'Play' : 'Replay');
</script>

<div>
  {#if isReplaying}
    <Button
      kind="quiet"
      pressed={unit === 'hop'}
      disabled={beats.length === 0}
      onclick={() => journeys.toggleDetails()}
    >
      Details
    </Button>
    <Button onclick={() => journeys.move(-1)}>Back</Button>
  {/if}
  <Button onclick={() => (isPlaying ? (journeys.isPlaying = false) : journeys.play())}>
    {isPlaying ? 'Pause' : playLabel}
  </Button>
  {#if isReplaying || unit === 'hop'}
    <Button kind={isReplaying ? 'primary' : 'plain'} onclick={() => journeys.move(1)}>
      {unit === 'hop' ? 'Next hop' : 'Next'}
    </Button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex: none;
    gap: 4px;
  }
  div > :global(button[type]) {
    justify-content: center;
    min-width: 56px;
    min-height: 26px;
  }
</style>
