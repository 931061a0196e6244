<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import type { PredictionResult } from '../../../app/contracts/practice/index.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import { readPassage } from './read-passage.ts';
  import ResultIcon from './ResultIcon.svelte';

  interface Props {
    predictions: readonly PredictionResult[];
    titleOf: (chapter: string) => string;
  }
  const { predictions, titleOf }: Props = $props();
  const GROUPS = { pass: 'You predicted well', miss: 'Worth rereading', met: 'Played, but not counted' };
</script>

{#each Object.entries(GROUPS) as [group, heading] (group)}
  {#each predictions.filter(({ result }) => result === group) as { pair, result }, index (pair.id)}
    {#if index === 0}<h2>{heading}</h2>{/if}
    <HomeRow title={pair.name} description="{titleOf(pair.chapter)} · {pair.section}" onclick={() => readPassage(pair)}>
      {#snippet icon()}{#if result === 'met'}<Eye size={18} />{:else}<ResultIcon {result} />{/if}{/snippet}
      {#snippet detail()}{result === 'miss' ? 'Read it' : ''}{/snippet}
    </HomeRow>
  {/each}
{/each}

<style>
  h2 {
    margin: 10px 10px 2px;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 600;
  }
</style>
