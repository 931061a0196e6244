<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { untrack } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { isLeft, itemsAfter } from '../../../app/shared/goals/plan.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { reasonFor } from '../plan/reasons.ts';
  import { KIND_WORDS } from '../plan/words.ts';
  import DocsLinks from './DocsLinks.svelte';
  import { useLab } from './lab.svelte.ts';
  import Recap from './Recap.svelte';

  interface Props {
    chapters: readonly ChapterSummary[];
    onhome: () => void;
    onselect: (step: string) => void;
  }
  let { chapters, onhome, onselect }: Props = $props();
  const lab = useLab();
  const { steps, stepsDone, stepsSkipped } = $derived(lab.chapter);
  const unfinished = $derived(
    steps.find(({ isActive }) => isActive) ?? steps.find(({ state, isNew }) => state !== 'done' && !isNew),
  );
  const firstNew = $derived(steps.find(({ isNew }) => isNew));
  const plan = usePlan();
  const choices = $derived(itemsAfter(lab.chapter.id, plan.current, plan.records));
  const stage = $derived(goal.chosen && plan.stageOf(lab.chapter.id));
  const isFinished = $derived(lab.currentStep === undefined);

  const wayOf = (index: number): string =>
    choices.length < 2 ? '' : index === 0 ? ' in your plan' : ' after this one';

  // A challenge may be next. Reading them any earlier would delay the chapter's opening.
  $effect(() => void (isFinished && untrack(() => plan.refresh())));
</script>

<footer>
  {#if unfinished}
    <p class="left">
      {stepsDone} of {steps.length} steps done{stepsSkipped > 0 ? `, ${stepsSkipped} skipped` : ''}
      <Button onclick={() => onselect(unfinished.id)}>Back to step {steps.indexOf(unfinished) + 1}</Button>
    </p>
  {:else}<p class="complete" tabindex="-1" data-chapter-end><CircleCheck size={18} /> Chapter complete</p>
    {#if firstNew}
      <p class="left">
        This chapter has grown since you took it.
        <Button onclick={() => onselect(firstNew.id)}>Go to new step {steps.indexOf(firstNew) + 1}</Button>
      </p>
    {/if}
    <Recap />{/if}
  <DocsLinks links={chapters.find(({ id }) => id === lab.chapter.id)?.links} />
  {#if !unfinished && stage && !stage.items.some(isLeft)}
    <p class="stage"><strong>That completes the stage “{stage.title}”.</strong> You can now {stage.outcome}.</p>
  {/if}
  <div class="way-on" data-way-on>
    {#each choices as next, index (next.id)}
      <button type="button" class={['next', { due: index === 0 && isFinished }]} onclick={() => plan.open(next)}>
        <span>
          <small>Next {KIND_WORDS[next.kind]}{wayOf(index)} · {next.minutes} minutes</small>
          <strong>{next.title}</strong>
          <small>{reasonFor(next, plan.current, plan.records)}</small>
        </span>
        <ArrowRight size={18} />
      </button>
    {/each}
    <div class="left">
      <Button kind={choices.length > 0 ? 'quiet' : 'primary'} onclick={onhome}>
        {goal.chosen ? 'Your plan' : 'All chapters'}
      </Button>
      <Button kind="quiet" onclick={() => lab.host.onreset()}>Reset chapter</Button>
    </div>
  </div>
</footer>

<style>
  footer {
    display: grid;
    gap: 12px;
    margin-top: 28px;
    padding-top: 20px;
    border-top: 1px solid var(--hairline);
  }
  .way-on {
    display: grid;
    gap: 12px;
  }
  .left,
  .complete {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin: 0;
  }
  .left {
    justify-content: space-between;
    color: var(--muted);
  }
  .complete {
    color: var(--good);
    font-weight: 620;
  }
  .stage {
    margin: 0;
    padding: 12px 16px;
    border-radius: var(--radius-l);
    background: var(--good-tint);
  }
  .next {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 12px;
    padding: 12px 16px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
    text-align: start;
  }
  .next:hover {
    border-color: var(--accent);
  }
  .due {
    background: var(--accent-tint);
    color: var(--accent);
  }
  strong {
    font-weight: 620;
  }
  small {
    display: block;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
