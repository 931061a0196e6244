<script lang="ts">
  import type { SolutionPart } from '../../../app/contracts/lab/index.ts';
  import Prose from '../../ui/Prose.svelte';
  import Command from './Command.svelte';

  let { parts }: { parts: readonly SolutionPart[] } = $props();
</script>

{#each parts as { caption, text, machine, file }, index (index)}
  {#if caption}<p><Prose text={caption} /></p>{/if}
  {#if text}<Command command={text} {machine} {file} />{/if}
{/each}

<style>
  p {
    margin: 0 0 6px;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
