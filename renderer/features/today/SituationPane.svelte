<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import type { RoundView, SituationView } from '../../../app/contracts/practice/index.ts';
  import { FIRST_HOUR_ROUND } from '../../../app/shared/goals/what-if-rounds.ts';
  import { commands, inGroup } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { focusWithCaret } from '../../ui/focus.ts';
  import Keys from '../../ui/Keys.svelte';
  import Prose from '../../ui/Prose.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Html from '../lab/Html.svelte';
  import Outcomes from '../what-if/Outcomes.svelte';
  import Questions from '../what-if/Questions.svelte';
  import Transcript from '../what-if/Transcript.svelte';
  import RepFrame from './RepFrame.svelte';
  import { PHASE_WORDS, scoreText, UNCOUNTED_WORDS } from './situation-words.ts';
  import SituationResult from './SituationResult.svelte';
  import type { TodayState } from './today.svelte.ts';
  import { NEXT_SHORTCUT } from './words.ts';

  /** One instance shows one situation: key it by the situation's key. */
  interface Props {
    today: TodayState;
    round: RoundView;
    situation: SituationView;
    chapters: readonly ChapterSummary[];
    isLive: boolean;
  }
  const { today, round, situation, chapters, isLive }: Props = $props();
  const { stage } = $derived.by(useSession());
  const { phase, questions, prediction, result, hasVisitors, uncounted, newAddress } = $derived(situation);
  let chosen = $state<(string | null | undefined)[]>([]);
  let scroller = $state<HTMLElement>();
  let outcomes = $state<HTMLElement>();
  const unanswered = $derived(prediction ? -1 : questions.findIndex((_, index) => chosen[index] === undefined));
  const canAct = $derived(isLive && !today.isBusy && phase !== 'playing');
  const unread = $derived(chapters.filter(({ id, stepsDone }) => situation.needs.includes(id) && stepsDone === 0));

  function showMap(): void {
    stage.opened = undefined;
    stage.show('architecture');
  }

  function play(): Promise<void> {
    showMap();
    return today.predict(prediction ?? chosen.map((option) => option ?? null));
  }

  function repair(): Promise<void> {
    showMap();
    return today.ask('repair');
  }

  function goOn(): unknown {
    if (result) return today.next();
    return unanswered < 0 ? play() : openQuestion()?.focus();
  }

  function openQuestion(): HTMLElement | null | undefined {
    return scroller?.querySelectorAll('fieldset')[unanswered]?.querySelector('input');
  }

  // The work is here, and not in the terminal, which takes the focus only if nothing has it.
  onMount(() => focusWithCaret(openQuestion()));

  $effect(() => {
    stage.isPlain = round.planned === FIRST_HOUR_ROUND;
  });
  $effect(() => {
    stage.wantsComponents = true;
    stage.overlays = hasVisitors ? ['traffic'] : [];
  });
  $effect(() => {
    const subject = phase === 'played' ? untrack(() => result?.shows.subject) : undefined;
    stage.step.subject = subject ?? [];
    untrack(() => stage.step.results++);
  });
  $effect(() => {
    stage.podNotes = phase === 'played' ? untrack(() => result?.podNotes) : undefined;
    return () => (stage.podNotes = undefined);
  });
  $effect(() => {
    void situation;
    if (phase === 'played') outcomes?.scrollIntoView({ block: 'nearest' });
    else if (phase !== 'asking') scroller?.scrollTo({ top: scroller.scrollHeight });
  });
  // The button that started it is disabled or gone.
  $effect(() => {
    const focused = document.activeElement;
    if (phase !== 'asking' && (focused === outcomes || focused?.matches('body, :disabled'))) focusWithCaret(outcomes);
  });
  $effect(() =>
    commands.register(
      ...inGroup('What if', [
        {
          id: 'situation.go-on',
          title: 'Answer, play or go on',
          shortcut: NEXT_SHORTCUT,
          enabled: () => canAct,
          run: goOn,
        },
      ]),
    ),
  );
</script>

<RepFrame
  label="Situation"
  {round}
  number={situation.number}
  sort="What if? Predict, then watch"
  title={situation.title}
  bind:scroller
>
  <Html html={situation.statement} />
  {#if prediction}
    <section aria-label={result ? 'Result' : 'Play'} tabindex="-1" bind:this={outcomes}>
      {#if result}<h2>{scoreText(situation)}</h2>{/if}
      <Outcomes {questions} {prediction} observed={result?.observed} />
      {#if uncounted}<p class="note">{UNCOUNTED_WORDS[uncounted]}</p>{/if}
      {#if result}<SituationResult {situation} {result} />{/if}
      <Transcript lines={result ? situation.repairLines : situation.lines} />
      <p class={['note', { good: phase === 'repaired' }]}>
        <Prose text={PHASE_WORDS[phase]} />
        {#if newAddress}Their old address is gone for good, so Orrery now sends them to the Service at {newAddress}.{/if}
      </p>
    </section>
  {:else}
    <Questions {questions} bind:chosen />
    <p class="note">
      {#if uncounted}{UNCOUNTED_WORDS[uncounted]}{/if}
      {#if situation.isChanged}The situation will play on a fresh cluster.
      {:else}The map shows the cluster before all this.{/if}
      {#if !uncounted}Look around as you like, but if you change the cluster first, your prediction does not count.{/if}
      {#if unread.length > 0}
        It helps to have read {new Intl.ListFormat('en').format(unread.map(({ title }) => `“${title}”`))}.
      {/if}
    </p>
  {/if}
  {#snippet footer()}
    {#if result}
      <Button kind="primary" disabled={!canAct} onclick={goOn}>{round.hasNext ? 'Next' : 'Finish'}</Button>
      {#if result.hasRepair}
        <Button disabled={!canAct || phase !== 'played'} onclick={repair}>Repair it and watch</Button>
      {/if}
      <Button kind="quiet" disabled={!canAct} onclick={play}>Play again</Button>
    {:else}
      <Button kind="primary" disabled={!canAct} onclick={goOn}>
        {phase === 'playing' ? 'Playing…' : 'Play it'}
      </Button>
      {#if unanswered >= 0}<small>Answer each question first.</small>
      {:else if canAct}<Keys shortcut={NEXT_SHORTCUT} />{/if}
    {/if}
  {/snippet}
</RepFrame>

<style>
  h2 {
    margin: 0 0 4px;
    font-size: var(--size-4);
    font-weight: 650;
  }
  section {
    outline-offset: 6px;
    scroll-margin: 12px;
  }
  .note,
  small {
    color: var(--muted);
    font-size: var(--size-2);
  }
  .note {
    margin: 0 0 8px;
  }
  .good {
    color: var(--good);
  }
</style>
