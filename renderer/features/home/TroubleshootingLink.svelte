<script lang="ts">
  import { Dialog } from 'bits-ui';
  import { ROUTE_PAGE } from '../../../app/contracts/lab/reference.ts';
  import type { Block } from '../../../app/contracts/lab/view.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { reference } from '../../state/reference.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { provideTextHost, useTextHost } from '../../ui/text-host.ts';
  import RouteSheet from '../reference/RouteSheet.svelte';
  import TextButton from './TextButton.svelte';

  let blocks = $state.raw<readonly Block[]>([]);
  let isOpen = $state(false);

  const { follow } = useTextHost();
  /** The page would cover the entry that a link opens, so the link is followed once it has closed. */
  let chosenLink: string | undefined;
  provideTextHost({
    follow(link) {
      chosenLink = link;
      isOpen = false;
    },
  });

  function afterClosing(focusReturn: Event): void {
    if (!chosenLink) return;
    focusReturn.preventDefault();
    // Back then leads to this page, in the reference.
    reference.open(ROUTE_PAGE.id);
    follow?.(chosenLink);
    chosenLink = undefined;
  }

  async function open(): Promise<void> {
    const entry = await bridge.request('reference:entry', { id: ROUTE_PAGE.id });
    if (!entry) throw new Error('The reference does not have it.');
    blocks = entry.blocks;
    isOpen = true;
  }
</script>

<TextButton onclick={() => notices.attempt(open, 'The page could not be opened')}>Troubleshooting</TextButton>
<Dialog.Root bind:open={isOpen}>
  <Dialog.Portal>
    <Dialog.Content
      aria-label={ROUTE_PAGE.title}
      preventScroll={false}
      interactOutsideBehavior="ignore"
      onCloseAutoFocus={afterClosing}
    >
      {#snippet child({ props })}
        <div {...props} class="large">
          <h1>{ROUTE_PAGE.title}</h1>
          <RouteSheet {blocks}><Button onclick={() => (isOpen = false)}>Close</Button></RouteSheet>
        </div>
      {/snippet}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  .large {
    position: fixed;
    inset: 0;
    z-index: 20;
    display: grid;
    grid-template-columns: 1fr auto;
    align-content: start;
    padding: 16px max(24px, 50vw - 800px);
    overflow: auto;
    outline: none;
    background: var(--paper);
  }
  .large :global(.route-sheet) {
    grid-column: 1 / -1;
  }
  h1 {
    margin: 0 0 12px;
    font-size: var(--size-5);
  }
</style>
