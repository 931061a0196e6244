<script lang="ts">
  import { onMount } from 'svelte';
  import type { AttemptView, ExamScore } from '../../../app/contracts/ipc/exams.ts';
  import { EXAMS } from '../../../app/contracts/practice/index.ts';
  import { screenChoice } from '../../state/cancellation.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { count } from '../../ui/format.ts';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import DomainBars from './DomainBars.svelte';
  import type { ExamsState } from './exams.svelte.ts';
  import Meter from './Meter.svelte';
  import { planSummary } from './plan-summary.ts';
  import ResultRow from './ResultRow.svelte';
  import { domainTitle, examTitle, formatDate, formatSpent, hasTimedOut, UNOFFICIAL } from './words.ts';

  interface Props {
    exams: ExamsState;
    attempt: AttemptView;
    score: ExamScore;
    /** The number of a task to show in full. */
    unfolded?: number | undefined;
    onopen: (workspace: string) => void;
  }
  let { exams, attempt, score, unfolded, onopen }: Props = $props();
  const { tasks, startedAt, endedAt } = $derived(attempt);
  const { name, passPercent } = $derived(EXAMS[attempt.exam]);
  const ungraded = $derived(tasks.filter(({ problem }) => problem !== undefined).length);
  const facts = $derived({
    Solved: `${tasks.filter((task) => task.score === 1).length} of ${tasks.length}`,
    'Partly solved': tasks.filter((task) => task.score && task.score < 1).length,
    [hasTimedOut(attempt) ? 'Time ran out' : 'Time used']: formatSpent((endedAt ?? startedAt) - startedAt),
  });
  const domains = $derived(
    score.domains.map(({ id, weight, percent }) => ({
      title: domainTitle(attempt.exam, id),
      note: `weight ${weight}%`,
      percent,
    })),
  );

  const plan = usePlan();
  const summary = $derived(planSummary(attempt.exam, plan.records));

  async function showPlan(): Promise<void> {
    const choice = screenChoice.begin();
    await plan.choose(attempt.exam);
    if (!choice.aborted) exams.show(undefined);
  }

  onMount(() => {
    void plan.refreshResults();
    if (!attempt.isResultSeen) void exams.markSeen(attempt.id);
  });
</script>

<div class="summary">
  <div>
    <p class="eyebrow">{examTitle(attempt.exam)} · {formatDate(startedAt)}</p>
    <h1>
      {score.percent}% <span class={{ passed: score.hasPassed }}>{score.hasPassed ? 'Passed' : 'Not passed'}</span>
    </h1>
    <Meter percent={score.percent} tone={score.hasPassed ? 'good' : 'warn'} mark={passPercent} />
    <p class="pass-mark" style:left="{passPercent}%">Pass mark {passPercent}%</p>
    <dl>
      {#each Object.entries(facts) as [name, value] (name)}
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      {/each}
    </dl>
  </div>
  <DomainBars title="Score by domain" {domains} passMark={passPercent} />
</div>

{#if summary && attempt.id === exams.attempts[0]?.id}
  <p class="plan">
    <span>{summary}</span>
    <Button kind="primary" onclick={showPlan}>
      {goal.id === attempt.exam ? 'Go to your plan' : `Make the ${name} my goal`}
    </Button>
  </p>
{/if}

<h2>Tasks</h2>
<div class="tasks">
  {#if ungraded > 0}
    <InlineBanner warning>
      Orrery could not grade {count(ungraded, 'task')}, so your score may be too low.
      {#snippet actions()}
        {#if attempt.canRegrade}<Button onclick={() => exams.regrade(attempt.id)}>Grade again</Button>{/if}
      {/snippet}
    </InlineBanner>
  {/if}
  {#each tasks as task (task.number)}
    <ResultRow {exams} {attempt} {task} startsUnfolded={task.number === unfolded} {onopen} />
  {/each}
</div>
<div class="end">
  <p>{UNOFFICIAL}</p>
  <Button onclick={() => exams.delete(attempt)}>Delete attempt…</Button>
  {#if !exams.running}<Button onclick={() => exams.show({ exam: attempt.exam })}>Take another exam</Button>{/if}
</div>

<style>
  .plan {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    margin: 24px 0 0;
    padding: 12px 20px;
    border-radius: var(--radius-l);
    background: var(--accent-tint);
    color: var(--ink);
    font-size: var(--size-3);
  }
  .summary {
    display: grid;
    grid-template-columns: 4fr 5fr;
    align-items: center;
    gap: 24px 48px;
  }
  p,
  dt {
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .eyebrow {
    color: var(--accent);
    font-weight: 600;
  }
  h1 {
    display: flex;
    align-items: center;
    gap: 16px;
    margin: 8px 0 20px;
    font-size: 64px;
    font-weight: 650;
    letter-spacing: -0.04em;
    line-height: 1.1;
  }
  h1 span {
    padding: 6px 12px;
    border-radius: 16px;
    background: var(--warn-tint);
    color: var(--warn);
    font-size: var(--size-3);
    letter-spacing: 0;
  }
  h1 .passed {
    background: var(--good-tint);
    color: var(--good);
  }
  .pass-mark {
    position: relative;
    width: fit-content;
    margin-top: 6px;
    translate: -50%;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 32px;
    margin: 20px 0 0;
  }
  dd,
  h2 {
    margin: 0;
    font-size: var(--size-4);
    font-weight: 600;
  }
  h2 {
    margin: 24px 0 10px;
  }
  .tasks {
    overflow: hidden;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  .end {
    display: flex;
    align-items: start;
    gap: 8px;
    margin-top: 20px;
  }
  .end p {
    flex: 1;
    margin-right: 24px;
  }
  @media (width < 760px) {
    .summary {
      grid-template-columns: 1fr;
    }
  }
</style>
