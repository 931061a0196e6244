<script lang="ts">
  import { Dialog } from 'bits-ui';
  import { provideTextHost, useTextHost } from '../../../ui/text-host.ts';
  import type { Poster } from './poster.ts';
  import Sheet from './Sheet.svelte';
  import Toolbar from './Toolbar.svelte';

  interface Props {
    poster: Poster;
    /** Whether the large sheet covers the window. */
    isOpen?: boolean;
    isOnlyLarge?: boolean;
  }
  let { poster, isOpen = $bindable(false), isOnlyLarge = false }: Props = $props();
  let flow = $state(0);
  let stopped = $state<string>();
  const subject = $derived(poster.parts.find(({ id }) => id === stopped) ?? poster.flows[flow]!);

  const { follow } = useTextHost();
  // The large sheet would cover the chapter that a link opens.
  if (follow)
    provideTextHost({
      follow(link) {
        isOpen = false;
        follow(link);
      },
    });

  function onflow(index: number): void {
    flow = index;
    stopped = undefined;
  }
</script>

{#snippet sheet(isLarge: boolean)}
  <Sheet {poster} {subject} onchoose={({ id }) => (stopped = id === stopped ? undefined : id)}>
    {#snippet controls()}<Toolbar
        {poster}
        {subject}
        {isLarge}
        {onflow}
        onresize={() => (isOpen = !isLarge)}
      />{/snippet}
  </Sheet>
{/snippet}

{#if !isOnlyLarge}
  <figure class="lesson-figure poster" aria-label={poster.title}>{@render sheet(false)}</figure>
{/if}
<Dialog.Root bind:open={isOpen}>
  <Dialog.Portal>
    <Dialog.Content aria-label={poster.title} preventScroll={false} interactOutsideBehavior="ignore">
      {#snippet child({ props })}
        <div {...props} class="lesson-figure large"><div>{@render sheet(true)}</div></div>
      {/snippet}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  figure {
    margin: 4px -8px 16px;
    padding: 12px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--map-ground);
  }
  .large {
    position: fixed;
    inset: 0;
    z-index: 20;
    padding: 12px 20px;
    overflow: auto;
    outline: none;
    background: var(--map-ground);
  }
  /* As wide as leaves the words under the diagram in view. A phone scrolls sideways. */
  .large > div {
    width: clamp(1000px, 100%, max(1110px, (100vh - 200px) * 2.07));
    margin-inline: auto;
  }
  /* The controls, Close among them, stay on the screen meanwhile. */
  .large :global(.head) {
    position: sticky;
    left: 0;
    max-width: calc(100vw - 40px);
  }
  @media (width < 480px) {
    .large :global(.head) {
      z-index: 1;
      top: 0;
      background: var(--map-ground);
      box-shadow: 0 -12px 0 20px var(--map-ground);
    }
    .large :global(.flows button) {
      padding-inline: 3px;
    }
  }
  @media print {
    figure.lesson-figure.poster {
      page: picture;
      width: 1280px;
      margin: 0;
      padding: 0;
      border: 0;
      background: none;
      zoom: 0.74;
      print-color-adjust: exact;
    }
  }
</style>
