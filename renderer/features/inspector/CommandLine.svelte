<script lang="ts">
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import { LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';
  import Button from '../../ui/Button.svelte';
  import { machineName } from '../terminal/machine-name.ts';
  import { useTerminals } from '../terminal/terminals.svelte.ts';

  let { command, machine = LOCAL }: { command: string; machine?: Machine } = $props();
  const terminals = useTerminals();
  const place = $derived(machine === LOCAL ? 'in the terminal' : `on ${machineName(machine)}`);
</script>

<div>
  <code>
    {#each command.split(/(?<= )/) as word, index (index)}<span>{word}</span>{/each}
  </code>
  {#if machine !== LOCAL}<small>{place}</small>{/if}
  <Button kind="quiet" title="Type {place}: {command}" onclick={() => terminals.type(command, machine)}>
    <SquareTerminal size={14} />
  </Button>
</div>

<style>
  div {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  code {
    flex: 1;
    min-width: 0;
    padding: 2px 0;
    font-size: var(--size-1);
    font-variant-ligatures: none;
  }
  small {
    color: var(--part-kubelet);
    font-size: var(--size-1);
    font-weight: 600;
  }
  /* Lines break between words, not after a flag's dash. */
  span {
    display: inline-block;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
