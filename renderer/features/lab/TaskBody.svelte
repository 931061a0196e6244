<script lang="ts">
  import Lightbulb from '@lucide/svelte/icons/lightbulb';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { tick } from 'svelte';
  import type { StepView } from '../../../app/contracts/lab/index.ts';
  import { shownChecks } from '../../../app/shared/map/held-back/open-questions.ts';
  import { useControls } from '../../state/calm-start.ts';
  import { dialogs } from '../../state/dialogs.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import CheckRow from './CheckRow.svelte';
  import CopyStep from './CopyStep.svelte';
  import GivenAnswer from './GivenAnswer.svelte';
  import Html from './Html.svelte';
  import { useLab } from './lab.svelte.ts';
  import Question from './Question.svelte';
  import Repair from './Repair.svelte';
  import SolutionParts from './SolutionParts.svelte';
  import StepNotes from './StepNotes.svelte';

  interface Props {
    step: StepView;
    finding?: string | undefined;
    isCurrent: boolean;
    onfocuslost: () => void;
  }
  let { step, finding, isCurrent, onfocuslost }: Props = $props();
  const lab = useLab();
  const { stage } = $derived.by(useSession());
  const shows = useControls();
  const isClosed = $derived(step.state !== 'open');
  const checks = $derived(shownChecks(step).filter(({ role }) => role !== 'answer'));
  const isAnswered = $derived(step.question?.verdict === 'right');
  const hasBrokenRule = $derived(checks.some(({ role, state }) => role === 'constraint' && state === 'failing'));
  const suggestsReset = $derived(checks.some((one) => one.finding?.includes('Reset step')));
  const offersReset = $derived(isClosed || hasBrokenRule || suggestsReset);
  const isOvertaken = $derived.by(() => {
    const { steps } = lab.chapter;
    return steps.slice(steps.findIndex(({ id }) => id === step.id) + 1).some(({ state }) => state === 'done');
  });
  const earlierQuestions = $derived(step.earlierQuestions ?? []);
  const questionIndex = $derived(earlierQuestions.length);
  let answered = $state<HTMLElement>();
  let checkList = $state<HTMLElement>();
  let help: HTMLElement;
  let actions = $state<HTMLElement>();
  let wasChecked = $state(false);
  let isChecking = $state(false);

  $effect(() => {
    if (finding) void tick().then(() => actions?.scrollIntoView({ block: 'nearest' }));
  });

  async function answer(given: string | string[]): Promise<void> {
    const asked = questionIndex;
    await lab.send('lab:answer', { step: step.id, answer: given });
    await tick();
    if (!answered || questionIndex === asked) return;
    // The next question has replaced the control that had the focus.
    actions?.scrollIntoView({ block: 'nearest' });
    if (document.activeElement === document.body) answered.focus();
  }

  async function check(): Promise<void> {
    isChecking = true;
    await lab.send('lab:check', { step: step.id });
    isChecking = false;
    wasChecked = true;
    stage.voice.checksAsked++;
    await tick();
    // The explanations push the button, which has the focus, down.
    actions?.scrollIntoView({ block: 'nearest' });
    checkList?.scrollIntoView({ block: 'nearest' });
  }

  async function reveal(verb: 'lab:hint' | 'lab:solution'): Promise<void> {
    await lab.send(verb, { step: step.id });
    await tick();
    const revealed = verb === 'lab:hint' ? 'ol > :last-child' : '[role=group]';
    actions?.scrollIntoView({ block: 'nearest' });
    help?.querySelector(revealed)?.scrollIntoView({ block: 'nearest' });
    if (document.activeElement === document.body) onfocuslost();
  }
</script>

{#snippet checkRows()}
  {#if checks.length > 0}
    <ul bind:this={checkList} aria-label="Checks">
      {#each checks as one, index (index)}<CheckRow
          step={step.id}
          check={one}
          isExplained={wasChecked || (isAnswered && !step.repair && !finding)}
        />{/each}
    </ul>
  {/if}
  {#if isCurrent && checks.length > 0 && lab.isReady}<StepNotes
      step={step.id}
      tellsFailure={wasChecked && !step.expectsFailure}
    />{/if}
{/snippet}

{#if !finding}{@render checkRows()}{/if}
{#if step.question}
  {#if isCurrent && isOvertaken}
    <p class="note">This question is about the cluster before the later steps, which may have changed it.</p>
  {:else if step.state === 'done' && step.question.given === undefined}
    <p class="note">This question has changed since you finished the step.</p>
  {/if}
  {#each earlierQuestions as question, index (index)}
    <p class="answered" tabindex="-1" bind:this={answered}><GivenAnswer {question} saysVerdict /></p>
  {/each}
  {#key questionIndex}
    <Question
      question={step.question}
      draftKey="{lab.chapter.id}/{step.id}"
      isLocked={isClosed || isAnswered}
      onanswer={answer}
    />
  {/key}
  {#if isAnswered && !isClosed && !step.isActive}<p class="note">This step completes after the ones before it.</p>{/if}
{/if}
{#if finding}<Html html={finding} />{/if}
{#if step.repair}<Repair step={step.id} html={step.repair} />
{:else if finding && isCurrent}<p class="note"><strong>Now repair it in the terminal.</strong></p>{/if}
{#if finding}{@render checkRows()}{/if}
<div bind:this={help} aria-live={isCurrent || isClosed ? 'polite' : undefined}>
  {#if step.hints.length > 0}
    <ol aria-label="Hints">
      {#each step.hints as html, index (index)}<li><Lightbulb size={14} /><Html inline {html} /></li>{/each}
    </ol>
  {/if}
  {#if step.solution}
    <div role="group" aria-label="Solution">
      <p class="note"><strong>One solution</strong></p>
      <SolutionParts parts={step.solution} />
    </div>
  {/if}
</div>
{#if isCurrent || isClosed}
  <div class="actions" bind:this={actions}>
    {#if isCurrent && checks.length > 0}<Button disabled={!lab.isReady} onclick={check}>
        {isChecking ? 'Checking…' : 'Check now'}
      </Button>{/if}
    {#if isCurrent && !finding && step.hints.length < step.hintsTotal}
      <Button kind="quiet" onclick={() => reveal('lab:hint')}>Hint {step.hints.length + 1} of {step.hintsTotal}</Button>
    {/if}
    {#if !step.solution && !(finding && step.repair)}<Button kind="quiet" onclick={() => reveal('lab:solution')}>
        Solution
      </Button>
    {:else if step.solution}<Button kind="quiet" onclick={() => dialogs.open({ name: 'report', step: step.id })}>
        Report
      </Button>{/if}
    {#if isCurrent && (step.hints.length > 0 || shows('steps'))}<CopyStep step={step.id} disabled={!lab.isReady} />{/if}
    <span class="end">
      {#if isCurrent}<Button kind="quiet" onclick={() => lab.send('lab:skip', { step: step.id })}>Skip</Button>{/if}
      {#if offersReset || shows('steps')}<Button
          kind="quiet"
          title="Reset step"
          disabled={!lab.isReady}
          onclick={() => lab.host.onreset(step.id)}
        >
          <RotateCcw size={14} />{#if offersReset}Reset step{/if}
        </Button>{/if}
    </span>
  </div>
{/if}

<style>
  ul,
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin: 0 0 12px;
    padding: 0;
    list-style: none;
  }
  ol {
    padding: 8px 10px;
    border-radius: var(--radius-m);
    background: var(--panel);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 8px;
    line-height: 1.5;
  }
  li > :global(svg) {
    margin-top: calc(0.5lh - 7px);
    color: var(--warn);
  }
  .answered {
    margin: 0 0 12px;
    outline: none;
  }
  .note {
    margin: 0 0 8px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  strong {
    color: var(--ink);
    font-weight: 600;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    margin: 0 -14px;
    padding: 8px;
    border-top: 1px solid var(--hairline);
  }
  .end {
    display: flex;
    margin-left: auto;
  }
</style>
