<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Keyboard from '@lucide/svelte/icons/keyboard';
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { passageId } from '../../../app/contracts/lab/reference.ts';
  import type { RepOutcome, RepView } from '../../../app/contracts/practice/index.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { reference } from '../../state/reference.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Prose from '../../ui/Prose.svelte';
  import Html from '../lab/Html.svelte';
  import TaskSolution from '../practice/TaskSolution.svelte';
  import RepRemarks from './RepRemarks.svelte';
  import ResultIcon from './ResultIcon.svelte';
  import type { TodayState } from './today.svelte.ts';
  import { NOT_UNDERSTOOD, replayText, returnText, timeText, verdictOf } from './words.ts';

  /** The journey has arrived by then. */
  const REPLAY_DELAY_MS = 800;

  interface Props {
    today: TodayState;
    rep: RepView;
    outcome: RepOutcome;
    chapter: ChapterSummary | undefined;
  }
  let { today, rep, outcome, chapter }: Props = $props();
  const { skill, result, solution } = $derived(outcome);
  const isUnsolved = $derived(result === 'miss' || result === 'met');
  const isPlayed = $derived(rep.replay?.state === 'played');
  const isPlaying = $derived(rep.replay?.state === 'playing');
  const hasPicture = $derived(rep.sort !== 'read');
  const laterRemarks = $derived(
    rep.remarks.filter(({ finding }) => outcome.mistakes.every((one) => one.finding !== finding)),
  );

  const [before, after] = $derived.by(() => {
    const { rightAnswer = '' } = outcome;
    const output = rep.replay?.output ?? '';
    // A number or a short word may stand anywhere by chance.
    const at = rightAnswer.length > 3 ? output.indexOf(rightAnswer) : -1;
    return at < 0 ? [output] : [output.slice(0, at), output.slice(at + rightAnswer.length)];
  });

  /** Output is wider than the pane. */
  function reveal(mark: HTMLElement): void {
    const box = mark.parentElement!;
    const left = mark.offsetLeft + mark.offsetWidth + 24 - box.clientWidth;
    box.scrollTo(left, mark.offsetTop - box.clientHeight / 2);
  }

  /** Beside the rep, so that the round goes on. */
  function readPassage(): void {
    reference.open(skill.section ? passageId(skill.chapter, skill.section) : `chapter/${skill.chapter}/0`);
  }

  function watch(): void {
    if (isPlayed) commands.run('view.replay');
    else void today.replay();
  }

  $effect(() => {
    if (!today.isBusy) untrack(() => today.offerReplay());
  });
  $effect(() => {
    if (!isPlayed || !hasPicture || matchMedia('(prefers-reduced-motion)').matches) return;
    const timer = setTimeout(watch, REPLAY_DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

<section aria-label="Result">
  <div class={['verdict', { miss: result === 'miss', uncounted: result === 'met' }]}>
    <ResultIcon {result} size={20} />
    <div>
      <div class="line">
        <h2>{verdictOf(outcome, rep.question !== undefined)}</h2>
        <small>{[timeText(outcome.seconds), returnText(skill)].filter(Boolean).join(' · ')}</small>
      </div>
      <p>Skill: <Prose text={skill.name} /></p>
      {#if chapter && isUnsolved}
        <button type="button" class="link" onclick={readPassage}>
          <BookOpen size={14} /><span>
            Read it in the chapter: <Prose text={skill.section ?? chapter.title} />
          </span>
        </button>
      {/if}
    </div>
  </div>
  {#if isUnsolved && rep.question}
    <p>
      {#if rep.question.given}You answered <code>{rep.question.given}</code>.{/if}
      {#if result === 'met'}{NOT_UNDERSTOOD}{:else if rep.question.feedback}<Html
          inline
          html={rep.question.feedback}
        />{/if}
    </p>
    {#if outcome.rightAnswer}<p>The answer is <strong><Prose text={outcome.rightAnswer} /></strong>.</p>{/if}
  {/if}
  {#if outcome.mistakes.length > 0 && !rep.isSolvedLate}
    <p class="attempt"><strong>Your attempt</strong></p>
    <RepRemarks remarks={outcome.mistakes} isLive={false} />
  {/if}
  <RepRemarks remarks={laterRemarks} />
  {#if isUnsolved || rep.sort === 'predict'}
    <TaskSolution {solution} />
    {#if !hasPicture && rep.replay?.output}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre role="group" aria-label="Output" tabindex="0">{before}{#if after !== undefined}<mark {@attach reveal}
            >{outcome.rightAnswer}</mark
          >{after}{/if}</pre>
    {/if}
    <div class="actions">
      {#if hasPicture}
        <Button disabled={today.isBusy || isPlaying} onclick={watch}>
          <Play size={14} />{isPlaying ? 'Playing the solution…' : 'Watch the replay'}
        </Button>
      {/if}
      {#if !rep.question}
        <Button disabled={today.isBusy} onclick={() => today.retry()}><Keyboard size={14} />Try it yourself</Button>
      {/if}
    </div>
    {#if rep.isSolvedLate}<p class="late">That is it. The skill still returns, with other values.</p>
    {:else if !rep.question}<p class="note" role="status">{replayText(rep)}</p>{/if}
  {:else}<Html html={solution.explanation} />{/if}
</section>

<style>
  .verdict {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 10px;
    margin-bottom: 14px;
    padding: 10px 12px;
    border-radius: var(--radius-l);
    background: var(--good-tint);
  }
  .miss {
    background: var(--warn-tint);
  }
  .uncounted {
    background: var(--panel);
  }
  h2 {
    margin: 0;
    font-size: var(--size-3);
    font-weight: 650;
  }
  p {
    margin: 0 0 10px;
    line-height: 1.65;
    overflow-wrap: anywhere;
  }
  .verdict p {
    margin: 0;
    font-size: var(--size-2);
    line-height: 1.5;
  }
  strong {
    font-weight: 620;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 8px;
  }
  small {
    font-size: var(--size-2);
  }
  mark {
    border-radius: 3px;
    background: var(--accent-tint);
    color: var(--accent);
    font-weight: 600;
  }
  pre {
    position: relative;
    max-height: 160px;
    margin: -6px 0 12px;
    padding: 8px 12px;
    overflow: auto;
    border-radius: var(--radius-m);
    background: var(--panel);
    font-size: var(--size-1);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  .note {
    margin: 10px 0 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .late {
    margin: 10px 0 0;
    color: var(--good);
  }
  .link {
    display: flex;
    gap: 6px;
    margin-bottom: -2px;
    padding: 4px 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--size-2);
    text-align: left;
  }
  .link:hover {
    text-decoration: underline;
  }
  .link > :global(svg) {
    flex: none;
    margin-top: 2px;
  }
  p.attempt {
    margin-bottom: 0;
  }
</style>
