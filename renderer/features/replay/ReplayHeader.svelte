<script lang="ts">
  import History from '@lucide/svelte/icons/history';
  import Button from '../../ui/Button.svelte';
  import type { JourneyState } from '../journey/journey.svelte.ts';
  import Scrubber from './Scrubber.svelte';
  import { beatSegments, hopSegments } from './segments.ts';

  interface Props {
    journeys: JourneyState;
    /** Otherwise the picture is of a moment to go back to. */
    isReplay: boolean;
  }
  const { journeys, isReplay }: Props = $props();

  const { journey, frames, stops, beats, unit, position } = $derived(journeys);
  const command = $derived(isReplay ? journey?.command : undefined);
  const segments = $derived(unit === 'beat' ? beatSegments(beats) : hopSegments(frames, stops));
</script>

<div class="header" role="presentation" onkeydown={({ key }) => key === 'Escape' && journeys.goTo(undefined)}>
  <History size={13} />
  {#if command === undefined}
    <span>The cluster as it was at the chosen moment</span>
  {:else}
    {#if journey?.effect === 'unprompted'}<span title={command}>Replay: {command}</span>
    {:else}<span title="Replay of {command}">Replay<i>&nbsp;of <code>{command.split('\n')[0]}</code></i></span>{/if}
    <Scrubber {segments} {unit} position={position ?? -1} onchange={(chosen) => journeys.seek(chosen)} />
    <Button kind="quiet" onclick={() => journeys.goTo(undefined)}>Show live</Button>
  {/if}
</div>

<style>
  .header {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 6px;
    min-width: 0;
    height: 28px;
    padding-left: 8px;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 500;
  }
  .header > :global(svg) {
    flex: none;
  }
  i {
    font-style: normal;
  }
  /* A few letters of the command would say nothing. */
  @container (width < 200px) {
    i {
      display: none;
    }
  }
  span {
    container-type: inline-size;
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .header > :global(button[type]) {
    min-height: 24px;
    color: var(--accent);
  }
</style>
