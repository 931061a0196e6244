<script lang="ts">
  import type { ChallengeSummary } from '../../../app/contracts/ipc/challenges.ts';
  import { count } from '../../ui/format.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import HomeSection from '../../ui/HomeSection.svelte';
  import ProgressRing from './ProgressRing.svelte';

  interface Props {
    challenges: readonly ChallengeSummary[];
    onopen: (id: string) => void;
  }
  let { challenges, onopen }: Props = $props();
</script>

{#if challenges.length > 0}
  <HomeSection title="Build it yourself" detail="{count(challenges.length, 'challenge')} · nothing to install">
    {#each challenges as challenge (challenge.id)}
      {const { id, title, summary, minutes, stagesDone, stagesTotal } = $derived(challenge)}
      <HomeRow {title} description={summary} workspace={id} onclick={() => onopen(id)}>
        {#snippet icon()}
          <ProgressRing fraction={stagesDone / stagesTotal} />
        {/snippet}
        {#snippet detail()}{stagesDone > 0 ? `${stagesDone} of ${stagesTotal} stages` : `${minutes} min`}{/snippet}
      </HomeRow>
    {/each}
  </HomeSection>
{/if}
