<script lang="ts">
  import type { TaskSolution } from '../../../app/contracts/practice/index.ts';
  import Prose from '../../ui/Prose.svelte';
  import Command from '../lab/Command.svelte';
  import Html from '../lab/Html.svelte';

  let { solution, isTypable = true }: { solution: TaskSolution; isTypable?: boolean } = $props();
</script>

<Html html={solution.explanation} />
{#each solution.parts as { caption, text, machine }, index (index)}
  {#if caption}<p><Prose text={caption} /></p>{/if}
  {#if text}<Command command={text} {machine} {isTypable} />{/if}
{/each}

<style>
  p {
    margin: 0 0 8px;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
