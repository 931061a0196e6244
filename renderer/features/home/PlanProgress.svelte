<script lang="ts">
  import { minutesLeftIn, type PlanStage } from '../../../app/shared/goals/plan.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import { roughTime } from '../plan/words.ts';
  import ExamDate from './ExamDate.svelte';
  import TextButton from './TextButton.svelte';

  let { onchange }: { onchange: () => void } = $props();
  const plan = usePlan();
  const { goal, stages, minutesLeft } = $derived(plan.current);
  const current = $derived(plan.stageOf(plan.next?.id));
  const minutesOf = ({ items }: PlanStage): number => items.reduce((sum, { minutes }) => sum + minutes, 0);
</script>

<section aria-label="Your goal">
  <p><strong>{goal.title}</strong><TextButton onclick={onchange}>Change goal</TextButton></p>
  <div class="bar" aria-hidden="true">
    {#each stages as stage (stage.title)}
      <span title={stage.title} class={{ current: stage === current }} style:flex={minutesOf(stage)}>
        <span style:width="{100 * (1 - minutesLeftIn(stage.items) / minutesOf(stage))}%"></span>
      </span>
    {/each}
  </div>
  <p class="left">
    {#if current}
      <span>Stage {stages.indexOf(current) + 1} of {stages.length}</span>
      <span class="stage-time">About {roughTime(minutesLeftIn(current.items))} left</span>
    {:else}Your plan is finished{/if}
  </p>
  {#if current && minutesLeft > minutesLeftIn(current.items)}
    <p class="left"><span>Whole plan</span> <span>{roughTime(minutesLeft)}</span></p>
  {/if}
  {#if goal.exam && current}{#key goal.exam}<ExamDate exam={goal.exam} />{/key}{/if}
</section>

<style>
  p {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 16px;
    margin: 0;
    font-size: var(--size-2);
  }
  strong {
    font-size: var(--size-3);
    font-weight: 620;
  }
  .left {
    color: var(--muted);
  }
  .stage-time {
    color: var(--ink);
    font-weight: 600;
  }
  .bar {
    display: flex;
    gap: 3px;
    margin: 6px 0 8px;
  }
  .bar span {
    display: block;
    height: 8px;
    overflow: hidden;
  }
  .bar > span {
    min-width: 8px;
    border-radius: 3px;
    background: var(--hairline);
  }
  .bar > .current {
    background: color-mix(in srgb, var(--accent) 35%, var(--paper));
  }
  .bar span span {
    background: var(--accent);
  }
</style>
