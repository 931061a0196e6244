<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import type { RepView, RoundView } from '../../../app/contracts/practice/index.ts';
  import { commands, inGroup } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Keys from '../../ui/Keys.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useEditor } from '../editor/editor.ts';
  import Html from '../lab/Html.svelte';
  import { CANDIDATES } from '../lab/pointing.ts';
  import Question from '../lab/Question.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import RepFrame from './RepFrame.svelte';
  import RepHelp from './RepHelp.svelte';
  import RepRemarks from './RepRemarks.svelte';
  import RepResult from './RepResult.svelte';
  import type { TodayState } from './today.svelte.ts';
  import { GIVE_UP_SHORTCUT, HELP_SHORTCUT, NEXT_SHORTCUT, SORT_TITLES } from './words.ts';

  const PLACEMENT_INTRO =
    'A rep is a one-minute exercise. These reps find the chapters that you can skip. Say “I don’t know” freely: nothing gets locked.';

  /** One instance shows one rep: key it by the rep's key. */
  interface Props {
    today: TodayState;
    round: RoundView;
    rep: RepView;
    chapters: readonly ChapterSummary[];
    isLive: boolean;
  }
  let { today, round, rep, chapters, isLive }: Props = $props();
  const { stage } = $derived.by(useSession());
  const terminals = useTerminals();
  const editor = useEditor();
  let scroller = $state<HTMLElement>();
  const { outcome, question } = $derived(rep);
  const hasEnded = $derived(outcome !== undefined);
  const point = $derived(question?.point);
  const canAct = $derived(isLive && !today.isBusy);
  const giveUpLabel = $derived(round.mode === 'placement' ? 'I don’t know' : 'Show me');
  const nextLabel = $derived(round.hasNext ? 'Next rep' : 'Finish');

  function edit(file: string): void {
    void notices.attempt(() => editor.open(file), 'The file could not be opened');
  }

  /** Going on and giving up take each other's place, so a double click would do both. */
  function onFirstClick(act: () => Promise<void>): (event: MouseEvent) => void {
    return ({ detail: clickCount }) => {
      if (clickCount <= 1) void act();
      else terminals.focus();
    };
  }

  /** The numbers beside the choices. Where text is typed, they are only digits. */
  function chooseByNumber(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey, altKey, repeat, defaultPrevented } = event;
    if (!canAct || hasEnded || question?.kind !== 'choice') return;
    if (ctrlKey || metaKey || altKey || repeat || defaultPrevented) return;
    const isTyping = target instanceof Element && target.closest('input, textarea, [contenteditable], [aria-modal]');
    const option = question.options?.[Number(key) - 1];
    if (isTyping || option === undefined) return;
    event.preventDefault();
    void today.answer(option);
  }

  function goToAnswer(): void {
    const diagram =
      stage.step.pointing && document.querySelector<HTMLElement>('#stage-view [role=group][tabindex="0"]');
    (diagram ?? scroller?.querySelector<HTMLElement>('.question :is(input, button)'))?.focus();
  }

  $effect(() => {
    // The replay of a prediction shows the same components as its question did.
    if (point && hasEnded) untrack(() => (stage.wantsComponents = point !== 'pod' || undefined));
  });
  $effect(() => void (stage.step.subject = stage.step.pointing ? CANDIDATES[stage.step.pointing.kind] : []));
  $effect(() => {
    if (!canAct || hasEnded) return;
    const timer = setInterval(() => document.hasFocus() && today.countSecond(rep.key), 1_000);
    return () => clearInterval(timer);
  });
  $effect(() => {
    if (!hasEnded) return;
    // The field or button that had the focus is gone.
    void tick().then(() => {
      if (!document.activeElement?.closest('.cm-editor')) untrack(() => terminals.focus());
    });
  });
  $effect(() =>
    commands.register(
      ...inGroup('Rep', [
        {
          id: 'rep.next',
          title: 'Go to the next rep',
          shortcut: NEXT_SHORTCUT,
          enabled: () => hasEnded,
          run: () => today.next(),
        },
        {
          id: 'rep.answer',
          title: 'Go to the answer',
          shortcut: NEXT_SHORTCUT,
          enabled: () => !hasEnded && question !== undefined,
          run: goToAnswer,
        },
        {
          id: 'rep.help',
          title: 'Show more help for this rep',
          shortcut: HELP_SHORTCUT,
          enabled: () => canAct && rep.canAskForHelp,
          run: () => today.ask('help'),
        },
        {
          id: 'rep.give-up',
          title: 'Give up this rep',
          keywords: 'solution show me know',
          shortcut: GIVE_UP_SHORTCUT,
          enabled: () => isLive && !hasEnded,
          run: () => today.giveUp(),
        },
      ]),
    ),
  );
</script>

<svelte:window onkeydown={chooseByNumber} />

<RepFrame
  label="Rep"
  {round}
  number={rep.number}
  sort={SORT_TITLES[rep.sort]}
  title={rep.title}
  intro={round.mode === 'placement' && rep.number === 1 ? PLACEMENT_INTRO : undefined}
  bind:scroller
>
  <div class={['statement', { ended: hasEnded }]}>
    <Html html={rep.statement} files={rep.files} onedit={edit} />
    {#if question && hasEnded}<p><Html inline html={question.prompt} /></p>{/if}
  </div>
  {#if outcome}
    <RepResult {today} {rep} {outcome} chapter={chapters.find(({ id }) => id === outcome.skill.chapter)} />
  {:else}
    {#if question}
      <!-- The rep can arrive before its stage. -->
      {#key stage}<Question
          {question}
          draftKey={rep.key}
          isLocked={!isLive}
          pointsAtOnce
          onanswer={(answer) => today.answer(answer)}
        />{/key}
      <p class="note">
        The first answer counts. In the terminal, type
        <code>
          lab answer {question.kind === 'text' ? 'TEXT' : question.kind === 'choice' ? 'NUMBER' : 'NUMBERS'}
        </code>, or come here with <Keys shortcut={NEXT_SHORTCUT} />
        {#if question.kind === 'choice'}and press the number.{/if}
      </p>
    {/if}
    <RepRemarks remarks={rep.remarks} />
    <RepHelp {rep} />
    {#if !question && rep.files.length > 0}
      <p class="note">
        To open the editor, {#if rep.files.some((file) => rep.statement.includes(`>${file}<`))}click the file’s name or{/if}
        type <code>lab edit {rep.files.length === 1 ? rep.files[0] : 'FILE'}</code>.
      </p>
    {/if}
    {#if !question}<p class="note">The rep ends by itself as soon as you have solved it.</p>{/if}
  {/if}
  {#snippet footer()}
    {#if hasEnded}
      <Button kind="primary" disabled={!canAct} onclick={onFirstClick(() => today.next())}>{nextLabel}</Button>
      <Keys shortcut={NEXT_SHORTCUT} />
    {:else}
      <Button disabled={!canAct} onclick={onFirstClick(() => today.giveUp())}>{giveUpLabel}</Button>
      <Keys shortcut={GIVE_UP_SHORTCUT} />
      {#if rep.canAskForHelp}
        <span class="help">
          <Button kind="quiet" disabled={!canAct} onclick={() => today.ask('help')}>Hint</Button>
          <Keys shortcut={HELP_SHORTCUT} />
        </span>
      {/if}
    {/if}
  {/snippet}
</RepFrame>

<style>
  .ended {
    color: var(--muted);
  }
  .ended > p {
    margin: 0 0 12px;
  }
  .note {
    margin: 0 0 16px;
    color: var(--muted);
    font-size: var(--size-2);
    line-height: 1.7;
  }
  .note code {
    color: var(--ink);
    white-space: nowrap;
  }
  .help {
    display: flex;
    align-items: center;
    gap: 2px;
    margin-left: auto;
  }
</style>
