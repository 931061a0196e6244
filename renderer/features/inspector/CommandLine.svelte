<script lang="ts">
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import Button from '../../ui/Button.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';

  let { command }: { command: string } = $props();
  const terminals = useTerminals();
</script>

<div>
  <code>
    {#each command.split(/(?<= )/) as word, index (index)}<span>{word}</span>{/each}
  </code>
  <Button kind="quiet" title="Type in the terminal: {command}" onclick={() => terminals.type(command)}>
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
  /* Lines break between words, not after a flag's dash. */
  span {
    display: inline-block;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
