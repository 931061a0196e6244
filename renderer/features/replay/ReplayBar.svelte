<script lang="ts">
  import type { Snippet } from 'svelte';
  import { elapsed } from '../../../app/shared/elapsed.ts';
  import { inNextFrame } from '../../diagram/next-frame.ts';
  import { useControls } from '../../state/calm-start.ts';

  import Button from '../../ui/Button.svelte';
  import type { JourneyState } from '../journey/journey.svelte.ts';
  import { PLAY_MS, toldBy } from './captions.ts';
  import type { Line } from './line.ts';
  import type { Picture } from './picture.svelte.ts';
  import ReplayControls from './ReplayControls.svelte';
  import type { Wait } from '../../../app/shared/map/wait-sentence.ts';
  import WaitLine from './WaitLine.svelte';

  interface Props {
    journeys: JourneyState;
    picture: Picture;
    /** What the cluster waits for. It can be skipped while the line says something else. */
    wait: Wait | undefined;
    onskip: ((until: number) => Promise<unknown>) | undefined;
    line: Line;
    /** The latest command can be replayed. */
    isOffered: boolean;
    oncatchup: () => void;
    /** A small picture beside the sentence. */
    strip?: Snippet | undefined;
    /** Buttons behind the sentence. */
    children?: Snippet;
  }
  const { journeys, picture, wait, onskip, line, isOffered, oncatchup, strip, children }: Props = $props();
  const shows = useControls();

  /** A shorter wait since the command is not worth a mention. */
  const NOTABLE_MS = 1_000;
  /** Of the larger text, with some to spare. A sentence that needs two lines is set smaller. */
  const LETTER_WIDTH = 7.4;
  let width = $state(0);
  const { journey, unit } = $derived(journeys);
  const told = $derived(toldBy(picture));
  const isUnprompted = $derived(journey?.effect === 'unprompted');
  const isReplay = $derived(picture.mode === 'replay');
  const { source, text: sentence } = $derived(line);
  const origin = $derived(strip ? '' : (line.origin ?? ''));

  $effect(() => {
    if (!journeys.isPlaying) return;
    const timer = setInterval(() => journeys.play(), PLAY_MS[unit]);
    return () => clearInterval(timer);
  });

  function onkeydown(event: KeyboardEvent): void {
    if (event.defaultPrevented) return;
    if (event.key === 'ArrowRight') journeys.move(1);
    else if (event.key === 'ArrowLeft') journeys.move(-1);
    else if (event.key === 'Escape' && isReplay) journeys.goTo(undefined);
    else return;
    event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys of its buttons) -->
<section aria-label="Replay" {onkeydown}>
  <div class="line">
    {#if wait && source === 'wait'}<WaitLine {wait} {onskip} />{:else}
      <!-- The announcer decides when it is read aloud. -->
      <p
        role="status"
        data-source={source}
        aria-live="off"
        bind:clientWidth={null, inNextFrame((pixels) => (width = pixels))}
        class={{ long: (sentence.length + origin.length) * LETTER_WIDTH > width }}
        title={sentence}
      >
        <span class="sentence">
          {#if origin}<code>{origin}</code>{/if}
          {sentence}
        </span>
        {#if line.inferred}<span class="tag" title="The audit log does not record causes. This link was deduced.">
            inferred
          </span>{/if}
        {#if told?.ghost}<span class="tag">not yet</span>
        {:else if isReplay && told && told.atMs >= NOTABLE_MS}<span class="time">
            {elapsed(told.atMs)}
            {isUnprompted ? 'after it began' : 'after the command'}
          </span>{/if}
      </p>
      {#if wait && !told && onskip}<Button
          title={source === 'symptom' ? undefined : `Skip ahead. ${wait.sentence}`}
          onclick={() => onskip(wait.dueAt)}
        >
          Skip ahead
        </Button>{/if}
    {/if}
    {@render children?.()}
  </div>
  {#if strip}<div class="strip">{@render strip()}</div>{/if}
  {#if picture.isSlowed}
    <span class="slowed" title="The cluster is ahead of the map. Your next command returns to the present.">
      Slowed down
    </span>
    <Button onclick={oncatchup}>Show live</Button>
  {/if}
  {#if (isOffered || isReplay) && shows('replay') && (!picture.isSlowed || unit === 'hop')}<ReplayControls
      {journeys}
    />{/if}
</section>

<style>
  section {
    display: flex;
    flex: none;
    gap: 8px;
    align-items: center;
    height: 40px;
    padding: 0 8px 0 20px;
    border-top: 1px solid var(--hairline);
    background: var(--raised);
  }
  .line {
    container: sentence / inline-size;
    display: flex;
    flex: 1;
    align-items: center;
    gap: 6px;
    min-width: 0;
  }
  .slowed {
    flex: none;
    padding: 2px 8px;
    border-radius: 12px;
    background: var(--accent-tint);
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 500;
  }
  .line > :global(button[type]) {
    flex: none;
    min-height: 26px;
    padding-block: 0;
  }
  .strip {
    flex: none;
  }
  p {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 8px;
    min-width: 0;
    margin: 0;
    font-weight: 500;
    line-height: 19px;
  }
  .sentence {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    max-height: 39px;
    overflow: hidden;
  }
  .long {
    font-size: var(--size-2);
    line-height: 13px;
  }
  code {
    margin-right: 6px;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  .tag,
  .time {
    flex: none;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 400;
  }
  .tag {
    padding: 0 4px;
    border: 1px dashed var(--edge);
    border-radius: 4px;
  }
  .time {
    margin-left: auto;
    overflow: hidden;
  }
  /* As in a zoomed window. A sentence that is cut off can lose its verb, so here the bar grows instead. */
  @container views (width < 700px) {
    section {
      height: auto;
      min-height: 40px;
      padding-left: 8px;
    }
    section .line :global(.sentence) {
      display: block;
      max-height: none;
    }
  }
  @container views (width < 560px) {
    .strip {
      display: none;
    }
  }
</style>
