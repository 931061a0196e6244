<script lang="ts">
  import type { Snippet } from 'svelte';
  import CommandLine from './CommandLine.svelte';

  interface Props {
    /** The command that shows the same in a terminal. */
    command: string;
    error?: string;
    tools?: Snippet;
    children: Snippet;
  }
  let { command, error, tools, children }: Props = $props();
</script>

{#if tools}<div class="tools">{@render tools()}</div>{/if}
<div class="body">
  {#if error}<p class="note" role="status">{error}</p>{:else}{@render children()}{/if}
</div>
<div class="command"><CommandLine {command} /></div>

<style>
  .tools,
  .command {
    position: sticky;
    z-index: 1;
    flex: none;
  }
  .tools {
    top: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    padding: 8px 16px 4px;
    background: var(--paper);
  }
  .body {
    position: relative;
    flex: 1 0 auto;
    padding: 10px 16px 16px;
    overflow-wrap: anywhere;
  }
  .command {
    bottom: 0;
    padding: 2px 8px 2px 16px;
    border-top: 1px solid var(--hairline);
    background: var(--panel);
  }
  .body :global(h3) {
    margin: 16px 0 4px;
    font-size: var(--size-2);
    font-weight: 600;
  }
  .body > :global(h3:first-child) {
    margin-top: 0;
  }
  .body :global(:where(p, ul, ol)) {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .body :global(.note) {
    color: var(--muted);
  }
  .body :global(.text) {
    font: var(--size-1) / 1.6 var(--mono);
    font-variant-ligatures: none;
    white-space: pre-wrap;
  }
  .body :global(.rows > li + li) {
    margin-top: 8px;
    padding-top: 8px;
    border-top: 1px solid var(--hairline);
  }
  .body :global(.spread) {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  .body :global(.spread > :last-child:not(:only-child)) {
    flex: none;
  }
  /* Pinned, they would leave only a few lines for the content. */
  @container details (height < 340px) {
    .tools,
    .command {
      position: static;
    }
  }
</style>
