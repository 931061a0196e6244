<script lang="ts">
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { posterOf, type Poster } from '../figure/poster/poster.ts';
  import PosterFigure from '../figure/poster/PosterFigure.svelte';
  import TextButton from './TextButton.svelte';

  let poster = $state.raw<Poster>();
  let isOpen = $state(false);

  async function open(): Promise<void> {
    const entry = await bridge.request('reference:entry', { id: 'architecture' });
    const block = entry?.blocks.find((one) => one.type === 'figure');
    if (!block?.figure) throw new Error(block?.problem ?? 'The reference does not have it.');
    poster = posterOf(block.figure);
    isOpen = true;
  }
</script>

<TextButton onclick={() => notices.attempt(open, 'The diagram could not be opened')}>Architecture diagram</TextButton>
{#if poster}<PosterFigure {poster} isOnlyLarge bind:isOpen />{/if}
