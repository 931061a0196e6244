<script lang="ts">
  import { Popover } from 'bits-ui';
  import type { TrafficRequests } from '../../../app/contracts/explain/traffic.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CauseChain from '../inspector/CauseChain.svelte';
  import CommandLine from '../inspector/CommandLine.svelte';
  import { placeCommands } from '../inspector/place-commands.ts';

  /** The button goes with the last failure in the strip, but an open answer stays until it is closed. */
  let { bridge, hasFailures }: { bridge: Bridge; hasFailures: boolean } = $props();

  let isOpen = $state(false);
  let answer = $state.raw<TrafficRequests['traffic:why'][1]>();

  async function ask(acceptHint: boolean): Promise<void> {
    answer = undefined;
    await notices.attempt(async () => (answer = await bridge.request('traffic:why', { acceptHint })));
    if (!answer) isOpen = false;
  }
</script>

{#if hasFailures || isOpen}
  <Popover.Root bind:open={isOpen} onOpenChange={(open) => open && void ask(false)}>
    <Popover.Trigger class="ui-trigger outlined">Why?</Popover.Trigger>
    <Popover.Portal>
      <Popover.Content
        class="ui-popup"
        role="dialog"
        trapFocus={false}
        onCloseAutoFocus={(event) => document.activeElement?.closest('.xterm') && event.preventDefault()}
        aria-label="Why the request failed"
        side="bottom"
        align="end"
        sideOffset={4}
        collisionPadding={8}
      >
        <div class="why" aria-live="polite">
          {#if answer?.causes}
            {const [symptom, ...causes] = $derived(answer.causes)}
            <strong>{symptom?.summary ?? 'No recent request failed.'}</strong>
            <CauseChain {causes} lastLabel="Cause" />
            {#if answer.commands?.length}<p class="note">Find this yourself</p>{/if}
            {#each placeCommands(answer.commands ?? []) as { command, machine } (command)}<CommandLine
                {command}
                {machine}
              />{/each}
          {:else if answer}
            <p>In an incident or a practice task, asking why counts as a hint.</p>
            <Button onclick={() => void ask(true)}>Use a hint</Button>
          {:else}
            <p class="note">Checking…</p>
          {/if}
        </div>
      </Popover.Content>
    </Popover.Portal>
  </Popover.Root>
{/if}

<style>
  .why {
    width: min(400px, 80vw);
    max-width: 100%;
    padding: 8px 10px;
    font-size: var(--size-2);
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: 600;
  }
  .why :global(:is(p, ol)) {
    margin: 0;
    padding: 0;
  }
  .why > p {
    margin: 8px 0 4px;
  }
  .why :global(.note) {
    color: var(--muted);
  }
</style>
