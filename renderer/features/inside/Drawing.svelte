<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { fitDetail } from './fit-detail.ts';

  interface Props {
    /** Says what the drawing shows now. */
    sentence: string;
    /** A control beside the title. */
    choice?: Snippet;
    children?: Snippet;
  }
  const { sentence, choice, children }: Props = $props();
  const { stage } = $derived.by(useSession());
</script>

<div class="choice">{@render choice?.()}</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
<div class="drawing" role="group" aria-label="Drawing" tabindex="0" {@attach fitDetail}>{@render children?.()}</div>
<p>{stage.step.heldBack.includes('explanations') ? '' : sentence}</p>

<style>
  .choice {
    display: flex;
    grid-area: choice;
    align-items: center;
    gap: 8px;
    max-width: 56cqw;
  }
  .drawing {
    --pad: 3px;
    --space: 10px;
    --shape: 22px;
    display: grid;
    grid-area: drawing;
    grid-template-columns: minmax(0, 1fr);
    align-content: safe center;
    padding: 0 8px 4px;
    overflow: auto;
    outline-offset: -2px;
    font-size: var(--size-1);
    line-height: 14px;
  }
  p {
    grid-area: words;
    margin: 0;
    padding: 4px 12px;
    border-top: 1px solid var(--hairline);
    background: var(--raised);
    font-size: var(--size-2);
    line-height: 15px;
  }
  .drawing:global([data-detail='roomy']) {
    --pad: 6px;
    --space: 16px;
    --shape: 34px;
    padding-inline: 14px;
    font-size: var(--size-2);
    line-height: 16px;
  }
</style>
