<script lang="ts">
  import Command from './Command.svelte';
  import Html from './Html.svelte';
  import { useLab } from './lab.svelte.ts';
  import { commandsIn } from './recap.ts';

  const lab = useLab();
  const commands = $derived(commandsIn(lab.chapter.blocks));
</script>

<section aria-label="What you learned">
  {#if lab.chapter.objectives.length > 0}
    <h2>You can now</h2>
    <ul>
      {#each lab.chapter.objectives as html, index (index)}<li><Html inline {html} /></li>{/each}
    </ul>
  {/if}
  {#if commands.length > 0}
    <h2>Commands from this chapter</h2>
    {#each commands as { command, machine } (command)}<Command {command} {machine} />{/each}
  {/if}
</section>

<style>
  section {
    min-width: 0;
  }
  section :global(.command) {
    margin-bottom: 6px;
  }
  h2 {
    margin: 0 0 6px;
    font-size: var(--size-3);
    font-weight: 620;
  }
  ul {
    margin: 0 0 16px;
    padding-left: 20px;
    line-height: 1.6;
  }
</style>
