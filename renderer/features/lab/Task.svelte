<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { tick, untrack } from 'svelte';
  import type { StepView } from '../../../app/contracts/lab/index.ts';
  import { holdsClues } from '../../../app/shared/map/held-back/open-questions.ts';
  import Button from '../../ui/Button.svelte';
  import CheckFeedback from './CheckFeedback.svelte';
  import GivenAnswer from './GivenAnswer.svelte';
  import Html from './Html.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import { isSearch } from './hold-back.svelte.ts';
  import { useLab } from './lab.svelte.ts';
  import OtherWays from './OtherWays.svelte';
  import StepFiles from './StepFiles.svelte';
  import { takeOverOnArrival } from './take-over.svelte.ts';
  import TaskBody from './TaskBody.svelte';
  import WayBack from './WayBack.svelte';

  const WORDS = { current: 'Your turn', done: 'Done', skipped: 'Skipped', later: '' };

  interface Props {
    step: StepView;
    html: string;
    title?: string;
    /** What a right answer has uncovered. The checks that are left follow it. */
    finding?: string | undefined;
  }
  let { step, html, title, finding }: Props = $props();
  const terminals = useTerminals();
  const { stage } = $derived.by(useSession());
  const lab = useLab();
  const number = $derived(lab.chapter.steps.findIndex(({ id }) => id === step.id) + 1);
  const isClosed = $derived(step.state !== 'open');
  const phase = $derived(step.state !== 'open' ? step.state : step.id === lab.currentStep ? 'current' : 'later');
  let isExpanded = $derived(!isClosed);
  let card: HTMLElement | undefined;
  const wasOpenAtFirst = untrack(() => !isClosed);
  /** Its text may go on to say what to look at, so that stays until the next step is closed. */
  const isJustDone = $derived(
    wasOpenAtFirst && phase === 'done' && (lab.chapter.steps[number]?.state ?? 'open') === 'open',
  );

  // Folding removes the control that has the focus. From the card, Tab goes on to what follows.
  $effect.pre(() => {
    if (isClosed && card?.contains(document.activeElement)) void focusCard();
  });

  async function focusCard(): Promise<void> {
    card?.focus({ preventScroll: true });
    // A tall card can fold away above the visible part.
    await tick();
    card?.scrollIntoView({ block: 'nearest' });
  }

  // The focus moves first: the answer waits for the step's set-up, and by then the learner may type elsewhere.
  async function resume(): Promise<void> {
    card?.focus({ preventScroll: true });
    await terminals.holdCommands(lab.send('lab:resume', { step: step.id }));
    if (document.activeElement === card) await focusCard();
  }

  const isCurrent = $derived(phase === 'current');
  takeOverOnArrival({ lab, stage: () => stage, step: () => step, element: () => card!, setUp: reach });

  const opensAsResult = $derived(isJustDone ? step.afterwards?.inside : undefined);
  $effect(() => {
    if (opensAsResult) stage.opened = opensAsResult;
  });

  const addsDetails = $derived(isJustDone && step.afterwards?.details !== undefined);
  $effect(() => {
    if (addsDetails) untrack(() => (stage.details = step.afterwards?.details ?? []));
  });

  const isSettingUp = $derived(lab.startedStep === step.id);
  const awaitsStart = $derived(isCurrent && (step.waitsForReader === true || isSettingUp));
  /** There is nothing to try or to answer before the fault is there. */
  const isSealed = $derived(awaitsStart && holdsClues(step));
  function reach(): void {
    if (isSettingUp) return;
    lab.startedStep = step.id;
    void terminals.holdCommands(lab.send('lab:reach', { step: step.id })).finally(() => (lab.startedStep = undefined));
  }

  // The button goes when the step has started.
  function start(): void {
    terminals.focus();
    reach();
  }
</script>

{#snippet heading()}
  <span class="mark" aria-hidden="true">
    {#if phase === 'done'}<Check size={12} strokeWidth={3.5} />{:else}{number}{/if}
  </span>
  {#if title ?? step.title}<span class="visually-hidden">Step {number}:&nbsp;</span>{/if}
  <span class="title">{title ?? step.title ?? `Step ${number}`}</span>
  <span class="visually-hidden">.&nbsp;</span>
  <span class="word">{step.isNew && isClosed ? 'New' : WORDS[phase]}</span>
{/snippet}

<section
  bind:this={card}
  class={phase}
  id="step-{step.id}"
  aria-label="Step {number}"
  aria-current={phase === 'current' ? 'step' : undefined}
  tabindex="-1"
>
  <h3>
    {#if isClosed}
      <button type="button" class="heading" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>
        {@render heading()}<ChevronDown size={14} />
      </button>
    {:else}<span class="heading">{@render heading()}</span>{/if}
  </h3>
  {#if isCurrent}<WayBack />{/if}
  {#if phase === 'skipped'}
    <p class="lesson resume">
      {step.isNew ? 'This step was added after you had passed this point.' : 'Later steps may build on this one.'}
      <Button disabled={!lab.isReady} onclick={resume}>{step.isNew ? 'Try this step' : 'Resume step'}</Button>
    </p>
  {/if}
  {#if isExpanded}
    <div class="body">
      {#if !isSealed}<Html {html} />{/if}
      {#if awaitsStart}
        <p class="start">
          <Button kind="primary" disabled={isSettingUp} onclick={start}>Start this step</Button>
          {#if isSettingUp}Preparing the cluster…
          {:else if isSearch(step)}Press this first. It sets up a fault, and folds the map until you have found it.
          {:else}It changes the cluster, so it starts only when you reach it.{/if}
        </p>
      {/if}
      {#if isCurrent}<StepFiles {html} />{/if}
      {#if !isSealed}
        {#key isClosed}
          <TaskBody {step} {finding} {isCurrent} onfocuslost={() => card?.focus({ preventScroll: true })} />
        {/key}
      {/if}
    </div>
  {:else if phase === 'done' && step.question?.given !== undefined}
    {#each [...(step.earlierQuestions ?? []), step.question] as question, index (index)}
      <p class="lesson"><GivenAnswer {question} /></p>
    {/each}
  {:else if isJustDone}
    <div class="body">
      <Html {html} />
      {#each step.checks.filter((check) => check.finding) as check (check.id)}
        <div class="remark"><CheckFeedback finding={check.finding} /></div>
      {/each}
    </div>
  {/if}
  {#if step.otherWays && (isExpanded || isJustDone)}<OtherWays ways={step.otherWays} />{/if}
</section>

<style>
  section {
    --tone: var(--muted);
    position: relative;
    margin: 16px 0 20px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
  }
  .current {
    --tone: var(--accent);
    border-color: color-mix(in srgb, var(--accent) 55%, transparent);
    background: var(--raised);
    box-shadow: 0 0 0 3px var(--accent-tint);
  }
  .done {
    --tone: var(--good);
  }
  .later,
  .skipped {
    color: var(--muted);
  }
  .skipped {
    border-style: dashed;
  }
  h3 {
    margin: 0;
    border-radius: inherit;
    font: inherit;
  }
  .heading {
    position: relative;
    display: flex;
    align-items: center;
    gap: 8px;
    width: 100%;
    padding: 10px 14px;
    border: 0;
    border-radius: inherit;
    background: none;
    text-align: start;
  }
  button:hover {
    background: var(--panel);
  }
  button > :global(svg) {
    flex: none;
    color: var(--muted);
  }
  [aria-expanded='true'] > :global(svg) {
    rotate: 180deg;
  }
  .title {
    flex: 1;
    min-width: 0;
    font-weight: 500;
    line-height: 1.35;
  }
  .current .title {
    font-weight: 620;
  }
  .word {
    flex: none;
    color: var(--tone);
    font-size: var(--size-2);
    font-weight: 500;
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.67em;
    height: 1.67em;
    border: 1px solid var(--edge);
    border-radius: 50%;
    font-size: var(--size-1);
    font-weight: 620;
    line-height: 1;
  }
  .current .mark,
  .done .mark {
    border-color: var(--tone);
    background: var(--tone);
    color: var(--paper);
  }
  .body {
    display: flow-root;
    padding: 0 14px;
  }
  .lesson {
    margin: 0;
    padding: 0 14px 10px 42px;
    color: var(--muted);
  }
  .start {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    margin: 10px 0 12px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .resume {
    display: grid;
    justify-items: start;
    gap: 6px;
  }
  @media (prefers-reduced-motion: no-preference) {
    .done .mark {
      animation: tick 320ms ease-out;
    }
  }
  @keyframes tick {
    from {
      scale: 0.4;
    }
    60% {
      scale: 1.15;
    }
  }
  /* The title needs the room, and the mark says the same. */
  @media (width < 1000px) {
    section:not(.skipped) .word {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
    }
  }
  .remark {
    margin-bottom: 12px;
  }
</style>
