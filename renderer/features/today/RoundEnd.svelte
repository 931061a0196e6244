<script lang="ts">
  import Power from '@lucide/svelte/icons/power';
  import { OWN_ORDER } from '../../../app/contracts/ipc/workspaces.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import type { RoundView, TodayOverview } from '../../../app/contracts/practice/index.ts';
  import { chapterIdsOf } from '../../../app/shared/goals/goal.ts';
  import { GOALS, SWITCH_ON_CHAPTER } from '../../../app/shared/goals/goals.ts';
  import { chaptersToSkip } from '../../../app/shared/goals/known-chapters.ts';
  import { FIRST_HOUR_ROUND } from '../../../app/shared/goals/what-if-rounds.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { count } from '../../ui/format.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import MainAction from '../../ui/MainAction.svelte';
  import GoalChoice from '../plan/GoalChoice.svelte';
  import { KIND_WORDS } from '../plan/words.ts';
  import FirstHourLessons from './FirstHourLessons.svelte';
  import Predictions from './Predictions.svelte';
  import ResultIcon from './ResultIcon.svelte';
  import { roundSummary } from './situation-words.ts';
  import type { TodayState } from './today.svelte.ts';
  import Week from './Week.svelte';
  import { returnText } from './words.ts';

  interface Props {
    today: TodayState;
    round: RoundView;
    overview: TodayOverview;
    chapters: readonly ChapterSummary[];
    /** Opens the playground in which everything is off. */
    onownorder?: () => void;
  }
  let { today, round, overview, chapters, onownorder }: Props = $props();
  const isPlacement = $derived(round.mode === 'placement');
  const isWhatIf = $derived(round.mode === 'what-if');
  const { predictions = [] } = $derived(round);
  const misses = $derived(round.results.filter(({ result }) => result === 'miss').length);
  const plan = usePlan();
  const skippable = $derived(chaptersToSkip(plan.records));
  const inScope = $derived(chapters.filter(({ id }) => !round.exam || chapterIdsOf(GOALS[round.exam]).includes(id)));
  const known = $derived(inScope.filter(({ id }) => skippable.includes(id)));
  const unasked = $derived(
    inScope.filter(
      ({ id }) => !overview.askedChapters.includes(id) && overview.skills.some(({ chapter }) => chapter === id),
    ),
  );
  const start = $derived(plan.next);
  const summary = $derived(roundSummary(predictions));
  // The round can also be played before its chapters.
  const endsFirstHour = $derived(
    round.planned === FIRST_HOUR_ROUND &&
      chapters.some((one) => one.id === SWITCH_ON_CHAPTER && one.stepsDone + one.stepsSkipped === one.stepsTotal),
  );
  const asksForGoal = $derived(endsFirstHour && !goal.chosen);

  function titleOf(id: string): string {
    return chapters.find((chapter) => chapter.id === id)?.title ?? '';
  }
</script>

{#snippet ownOrder()}
  {#if endsFirstHour && onownorder}
    <Button kind={asksForGoal ? 'primary' : undefined} onclick={onownorder}>
      <Power size={14} />{OWN_ORDER.title}
    </Button>
  {/if}
{/snippet}

<div class="scroller">
  <div class={['page', { asking: asksForGoal }]}>
    <div>
      <p class="eyebrow">
        {endsFirstHour ? 'Your first session is complete' : isPlacement ? 'Placement' : isWhatIf ? 'What if' : 'Today'}
      </p>
      {#if endsFirstHour}
        <h1 tabindex="-1" {@attach (heading) => void (asksForGoal && heading.focus())}>You know how a cluster works</h1>
        <FirstHourLessons />
      {:else if isPlacement}
        <h1>
          {start ? `Start with “${start.title}”` : 'You seem to know all of your plan'}
        </h1>
        <p class="text">
          {#if known.length > 0}
            You know the main idea of {known.length > 1 ? `${known.length} chapters` : `“${known[0]?.title}”`}, so you
            can skip {known.length > 1 ? 'them' : 'it'}. Daily rounds will test what you skip{misses > 0
              ? ', and bring back what you missed'
              : ''}.
            {#if unasked.length > 0}Nothing was asked from {count(unasked.length, 'other chapter')}.{/if}
          {:else}Placement found no chapter for you to skip.{/if}
          Every chapter stays open.
        </p>
      {:else if isWhatIf}
        <h1>{summary.title}</h1>
        <p class="text">{summary.text}</p>
      {:else}
        <h1>That is today’s round</h1>
        <p class="text">
          {#if round.results.length === 0}{summary.text}
          {:else if misses === 0}You got through all of it. Each skill comes back before you are likely to forget it.
          {:else if misses === 1}The one that you missed comes back with other values. Missing is part of learning it.
          {:else}Those that you missed come back with other values. Missing is part of learning them.{/if}
        </p>
      {/if}
      <div class="actions">
        {#if isPlacement && start}
          <MainAction onclick={() => plan.open(start)}>Open the {KIND_WORDS[start.kind]}</MainAction>
          {#if known.length > 0 && unasked.length > 0}<Button onclick={() => today.startPlacement()}>
              Test more chapters
            </Button>{/if}
          <Button kind="quiet" onclick={() => today.leave()}>Go to Home</Button>
        {:else if asksForGoal}
          {@render ownOrder()}
          <Button onclick={() => today.leave()}>That is enough for today</Button>
        {:else if round.planned && goal.chosen && start}
          <MainAction onclick={() => plan.open(start)}>Go on with your plan</MainAction>
          {@render ownOrder()}
          <Button kind="quiet" onclick={() => today.leave()}>Go to Home</Button>
        {:else}
          <MainAction onclick={() => today.leave()}>Done</MainAction>
          {@render ownOrder()}
          {#if isWhatIf || overview.daily.left > 0}
            <Button kind="quiet" onclick={() => today.start({ mode: isWhatIf ? 'what-if' : 'daily' })}>
              Another round
            </Button>
          {/if}
        {/if}
        {#if isWhatIf}<Button kind="quiet" onclick={() => today.leave('situations')}>All situations</Button>
        {:else}<Button kind="quiet" onclick={() => today.leave('skill-map')}>Map of skills</Button>{/if}
      </div>
      {#if !isPlacement && !isWhatIf}<Week week={overview.week} />{/if}
    </div>
    <section aria-label="Results">
      {#if endsFirstHour}<h2>{summary.title}</h2>{/if}
      {#each round.results as { skill, result } (skill.id)}
        <HomeRow title={skill.name} description={titleOf(skill.chapter)} onclick={() => today.readSection(skill)}>
          {#snippet icon()}<ResultIcon {result} />{/snippet}
          {#snippet detail()}
            {#if !isPlacement}{returnText(skill)}{/if}
          {/snippet}
        </HomeRow>
      {/each}
      <Predictions {predictions} {titleOf} />
    </section>
    {#if asksForGoal}<div class="question"><GoalChoice onchosen={() => today.leave()} /></div>{/if}
  </div>
</div>

<style>
  .scroller {
    display: flex;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    background: radial-gradient(40% 60% at 64% 0, var(--accent-tint), transparent);
  }
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    align-items: center;
    gap: 32px 56px;
    width: 100%;
    max-width: 1080px;
    margin: auto;
    padding: 32px 40px 56px;
  }
  .asking {
    row-gap: 0;
    padding-block: 24px;
  }
  .question {
    grid-column: 1 / -1;
  }
  h2 {
    margin: 10px 12px 4px;
    font-size: var(--size-3);
    font-weight: 620;
  }
  .eyebrow {
    margin: 0 0 8px;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 600;
  }
  h1 {
    margin: 0;
    outline: none;
    font-size: clamp(24px, 2.6vw, 34px);
    font-weight: 650;
    letter-spacing: -0.03em;
    line-height: 1.12;
    text-wrap: balance;
  }
  .text {
    margin: 14px 0 26px;
    color: var(--muted);
    font-size: var(--size-4);
    text-wrap: pretty;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
    margin-bottom: 28px;
  }
  section {
    max-height: 80vh;
    overflow-y: auto;
    padding: 6px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  @media (width < 760px) {
    .page {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
