<script lang="ts">
  import { tick } from 'svelte';
  import type { ChapterSummary, Machine } from '../../../app/contracts/lab/index.ts';
  import { EXAMS, type TaskView } from '../../../app/contracts/practice/index.ts';
  import { itemsAfter } from '../../../app/shared/goals/plan.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { confirm } from '../../ui/confirm.svelte.ts';
  import { count } from '../../ui/format.ts';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import CopyStep from '../lab/CopyStep.svelte';
  import Html from '../lab/Html.svelte';
  import { provideTextHost } from '../../ui/text-host.ts';
  import { KIND_WORDS } from '../plan/words.ts';
  import type { WorkspacesState } from '../workspace/workspaces.svelte.ts';
  import { practice } from './practice.svelte.ts';
  import TaskAnswer from './TaskAnswer.svelte';
  import TaskLinks from './TaskLinks.svelte';
  import TaskScore from './TaskScore.svelte';
  import TaskSections from './TaskSections.svelte';
  import TaskSolution from './TaskSolution.svelte';
  import TaskStatement from './TaskStatement.svelte';
  import { stakesText } from './words.ts';
  import TaskHost from './TaskHost.svelte';

  /** One instance shows one attempt: key it by the seed. */
  interface Props {
    task: TaskView;
    chapters: readonly ChapterSummary[];
    workspaces: WorkspacesState;
    ontype: (command: string, machine?: Machine) => void;
  }
  let { task, chapters, workspaces, ontype }: Props = $props();
  provideTextHost({ type: (command, machine) => ontype(command, machine) });
  let scroller = $state<HTMLElement>();
  let answerField = $state<ReturnType<typeof TaskAnswer>>();
  let isChecking = $state(false);
  const canCheck = $derived(workspaces.isLive && !isChecking && !task.isSolved);
  const examConditions = $derived(workspaces.current?.examConditions ?? false);
  const isUnaided = $derived(task.help === 'none' && !task.isSolved);
  const plan = usePlan();
  /** A task of the learner's plan leads on in it. */
  const next = $derived.by(() => {
    const [item] = plan.placeOf(task.id) ? itemsAfter(task.id, plan.current, plan.records) : [];
    if (item) return { kind: item.kind, title: item.title, open: () => plan.open(item) };
    const other = practice.overview?.exams[task.exam].suggestions.find((one) => one.task.id !== task.id);
    const open = (): unknown => other && workspaces.open(other.task.id);
    return other && { kind: 'task' as const, title: other.task.title, reason: other.reason, open };
  });

  async function reveal(verb: 'check' | 'hint' | 'solution'): Promise<void> {
    const focused = document.activeElement;
    await practice.send(verb, task.id);
    await tick();
    const section = scroller?.querySelector<HTMLElement>(`[data-section="${verb}"]`);
    if (!scroller || !section) return;
    // As much of the statement as possible stays in view.
    const showingEnd = section.offsetTop + section.offsetHeight + 16 - scroller.clientHeight;
    scroller.scrollTop = Math.min(section.offsetTop - 16, showingEnd);
    const hasMovedOn = document.activeElement !== focused && document.activeElement !== document.body;
    if (!hasMovedOn && !focused?.closest('.xterm, .cm-editor')) section.focus({ preventScroll: true });
  }

  async function check(): Promise<void> {
    if (answerField?.askAgain()) return;
    if (isUnaided && task.statement.question && !task.answer?.length) {
      const message = 'You have not answered the question, and only the first check counts toward mastery.';
      if (!(await confirm({ title: 'Check without an answer?', message, action: 'Check anyway' }))) return;
    }
    isChecking = true;
    await reveal('check');
    isChecking = false;
  }

  async function showSolution(): Promise<void> {
    const message = 'This attempt will not count toward mastery. The task returns in a day with new values.';
    if (isUnaided && !(await confirm({ title: 'Show the solution?', message, action: 'Show solution' }))) return;
    await reveal('solution');
  }

  function browse(): void {
    practice.exam = task.exam;
    practice.topic = '';
  }

  $effect(() =>
    commands.register({ id: 'task.check', title: 'Check my work', group: 'Task', enabled: () => canCheck, run: check }),
  );
</script>

<article aria-label="Task">
  {#if task.isDue}
    <InlineBanner>
      This task is due again.
      {#snippet actions()}<Button onclick={() => workspaces.reset()}>Start with new values…</Button>{/snippet}
    </InlineBanner>
  {/if}
  <div class="scroller" bind:this={scroller}>
    <p class="note">
      {plan.placeOf(task.id) ?? `${EXAMS[task.exam].name} practice`} · {count(task.minutes, 'minute')} · {count(
        task.maxPoints,
        'point',
      )}
    </p>
    <h1>{task.title}</h1>
    {#if examConditions}<TaskHost />{/if}
    <TaskStatement html={task.statement.html} />
    {#if task.statement.question}
      <TaskAnswer
        bind:this={answerField}
        consequence="Until then, nothing is checked."
        question={task.statement.question}
        answer={task.answer}
        isLocked={task.isSolved}
        onchange={(answer) => practice.answer(task.id, answer)}
      />
    {/if}
    {#if isUnaided}<p class="note rule">
        {stakesText(task)}
      </p>{/if}
    {#if task.result}
      <section aria-label="Result" aria-busy={isChecking} data-section="check" tabindex="-1">
        <TaskScore {task} result={task.result} />
        <!-- Not before a check, because a heading may give the fault away. -->
        <TaskSections sections={task.sections} />
      </section>
    {/if}
    {#if task.hints.length > 0}
      <section aria-label="Hints" data-section="hint" tabindex="-1">
        <h2>Hints <span class="note">{task.hints.length} of {task.hintsTotal}</span></h2>
        <ol>
          {#each task.hints as html, index (index)}<li><Html inline {html} /></li>{/each}
        </ol>
      </section>
    {/if}
    {#if task.solution}
      <section aria-label="Solution" data-section="solution" tabindex="-1">
        <h2>One solution</h2>
        <TaskSolution solution={task.solution} />
        {#if !task.result}<TaskSections sections={task.sections} />{/if}
      </section>
    {/if}
    <TaskLinks
      onbrowse={browse}
      links={task.statement.links}
      chapter={chapters.find(({ id }) => id === task.chapter)}
      {next}
      onopen={(id) => workspaces.open(id)}
      onreset={() => workspaces.reset()}
      {examConditions}
      onswitch={() => practice.switchConditions(!examConditions, workspaces)}
    />
  </div>
  <footer>
    {#if !task.isSolved}
      <Button kind="primary" disabled={!canCheck} onclick={check}>{isChecking ? 'Checking…' : 'Check my work'}</Button>
      <!-- It stays after the last hint, or Solution would move under the pointer. -->
      {#if task.hintsTotal > 0}
        <Button kind="quiet" disabled={task.hints.length === task.hintsTotal} onclick={() => reveal('hint')}>
          Hint
        </Button>
      {/if}
    {:else if next}
      <Button kind="primary" onclick={next.open}>Next {KIND_WORDS[next.kind]}</Button>
    {/if}
    <Button kind="quiet" onclick={showSolution}>Solution</Button>
    {#if !task.isSolved}<CopyStep disabled={!workspaces.isLive} />{/if}
  </footer>
</article>

<style>
  article {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .scroller {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 20px calc(var(--gutter) - 8px) 20px var(--gutter);
    overflow: hidden auto;
    scrollbar-gutter: stable;
  }
  .note {
    font-weight: 400;
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  h1 {
    margin: 4px 0 16px;
    font-size: var(--size-5);
    font-weight: 680;
    letter-spacing: -0.015em;
    line-height: 1.2;
    overflow-wrap: break-word;
    text-wrap: balance;
  }
  h2 {
    margin: 0 0 6px;
    font-size: var(--size-3);
    font-weight: 650;
  }
  section {
    margin-bottom: 20px;
    outline: none;
  }
  section[aria-busy='true'] {
    opacity: 0.6;
  }
  ol {
    margin: 0;
    padding-left: 22px;
    line-height: 1.65;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 6px;
    padding: 10px var(--gutter);
    border-top: 1px solid var(--hairline);
  }
  .rule {
    margin-bottom: 20px;
  }
</style>
