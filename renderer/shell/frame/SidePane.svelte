<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { commands } from '../../state/commands.svelte.ts';
  import { returnsFocus } from '../../ui/focus.ts';

  /** The chapter or task, and under it the inspector or the Journey, so that neither takes room from the map. */
  interface Props {
    text: Snippet;
    details: Snippet | undefined;
    /** Without a task to keep in sight, the details have the whole pane. */
    keepsText: boolean;
  }
  const { text, details, keepsText }: Props = $props();

  const CARD_MARGIN = 8;
  const hasDetails = $derived(details !== undefined);
  let textPane = $state<HTMLElement>();
  /** A list to put in order needs all of its rows in sight. */
  let isBrief = $state(false);

  /** A step that the reader has not come to stays where it is: scrolling to it would start it. */
  async function keepStepInSight(): Promise<void> {
    const card = textPane?.querySelector<HTMLElement>('section[aria-current="step"]');
    const scroller = card?.closest('.scroller');
    isBrief = false;
    if (!card || !scroller) return;
    const top = card.offsetTop - CARD_MARGIN;
    const bottom = card.offsetTop + card.offsetHeight + CARD_MARGIN;
    if (top > scroller.scrollTop + scroller.clientHeight) return;
    const order = card.querySelector('ol[aria-label="Order"]');
    isBrief = order !== null;
    await tick();
    if (order)
      return scroller.scrollBy(
        0,
        order.getBoundingClientRect().bottom + CARD_MARGIN - scroller.getBoundingClientRect().bottom,
      );
    scroller.scrollTop = Math.min(top, Math.max(scroller.scrollTop, bottom - scroller.clientHeight));
  }

  $effect.pre(() => {
    if (hasDetails) void untrack(keepStepInSight);
  });
</script>

<div class="pane-content text reading" tabindex="-1" hidden={hasDetails && !keepsText} bind:this={textPane}>
  {@render text()}
</div>
{#if details}<div
    class={['pane-content details', { 'under-text': keepsText, brief: isBrief }]}
    tabindex="-1"
    {@attach returnsFocus(() => commands.run('terminal.focus'))}
  >
    {#if !keepsText}<h1 class="visually-hidden">Details</h1>{/if}
    {@render details()}
  </div>{/if}

<style>
  .text {
    --share: 4;
    overflow: hidden auto;
  }
  .details {
    --share: 5;
    --paper: var(--raised);
    container: details / size;
    background: var(--raised);
  }
  .brief {
    --share: 1;
  }
  .under-text {
    border-top: 1px solid var(--edge);
    box-shadow: 0 -6px 12px -8px var(--backdrop);
  }
</style>
