<script lang="ts">
  import { furtherReadingOf } from '../../../app/shared/goals/plan.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import Readiness from './Readiness.svelte';
  import StageCard from './StageCard.svelte';
  import TextButton from './TextButton.svelte';

  let { onbrowse }: { onbrowse: () => void } = $props();
  const plan = usePlan();
  let showsAll = $state(false);
  const { goal, stages } = $derived(plan.current);
  /** One row of cards, from the learner's stage on. */
  const ahead = $derived.by(() => {
    const room = goal.exam ? 2 : 3;
    const current = plan.stageOf(plan.next?.id);
    const from = Math.min(current ? stages.indexOf(current) : Infinity, Math.max(0, stages.length - room));
    return stages.slice(from, from + room);
  });
  const further = $derived(showsAll || ahead.at(-1) === stages.at(-1) ? furtherReadingOf(goal, plan.records) : []);
</script>

<div class={['plan', { exam: goal.exam }]} role="group" aria-label="Your plan">
  <div>
    <div class="stages">
      {#each showsAll ? stages : ahead as stage (stage.title)}
        <StageCard {stage} number={stages.indexOf(stage) + 1} />
      {/each}
    </div>
    {#if further.length > 0}
      <div class="links">
        <span>Further reading after this plan:</span>
        {#each further as item (item.id)}<TextButton onclick={() => plan.open(item)}>{item.title}</TextButton>{/each}
      </div>
    {/if}
    <div class="links">
      <TextButton onclick={() => (showsAll = !showsAll)}>
        {showsAll ? 'Show only what is next' : `Show all ${stages.length} stages`}
      </TextButton>
      <TextButton onclick={onbrowse}>Browse all chapters</TextButton>
    </div>
  </div>
  {#if goal.exam}<Readiness exam={goal.exam} />{/if}
</div>

<style>
  .plan,
  .stages {
    display: grid;
    align-items: start;
    gap: 16px;
  }
  .stages {
    grid-template-columns: repeat(auto-fill, minmax(280px, 1fr));
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 24px;
    margin-top: 10px;
  }
  @media (width >= 760px) {
    .exam {
      grid-template-columns: minmax(0, 1fr) minmax(240px, 29%);
    }
  }
</style>
