<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import { untrack } from 'svelte';
  import type { AttemptView } from '../../../app/contracts/ipc/exams.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { commands, WORKSPACE_GROUP } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import Countdown from './Countdown.svelte';
  import type { ExamsState } from './exams.svelte.ts';
  import FinishDialog from './FinishDialog.svelte';
  import TaskChips from './TaskChips.svelte';

  let { exams, attempt, current }: { exams: ExamsState; attempt: AttemptView; current: number } = $props();
  const terminals = useTerminals();
  let isFinishing = $state(false);
  const isRunning = $derived(attempt.state === 'running');
  const showResult = (): void => exams.show({ attempt: attempt.id, number: current });
  const openDocs = (): Promise<void> =>
    notices.attempt(() => bridge.request('shell:openExternal', { url: 'https://kubernetes.io/docs/' }));

  function open(number: number): void {
    isFinishing = false;
    void exams.openTask({ attempt: attempt.id, number });
  }

  // The candidate can type as soon as a task has opened, whichever button led to it.
  const firstTerminal = $derived(terminals.all[0]);
  $effect(() => {
    if (firstTerminal && document.activeElement instanceof HTMLButtonElement)
      untrack(() => isFinishing || terminals.focus());
  });

  const group = 'Mock exam';
  $effect(() =>
    commands.register(
      { id: 'exam.next', title: 'Next task', group, shortcut: 'Alt+PageDown', run: () => exams.step(1) },
      { id: 'exam.previous', title: 'Previous task', group, shortcut: 'Alt+PageUp', run: () => exams.step(-1) },
      { id: 'exam.docs', title: 'Open the Kubernetes docs', group, run: openDocs },
      {
        id: 'exam.flag',
        title: 'Flag or unflag this task',
        group,
        shortcut: 'Mod+Shift+M',
        enabled: () => isRunning,
        run: () => exams.toggleFlag(),
      },
      {
        id: 'exam.finish',
        title: 'Finish exam…',
        group: WORKSPACE_GROUP,
        enabled: () => isRunning,
        run: () => (isFinishing = true),
      },
      {
        id: 'exam.abandon',
        title: 'Abandon exam…',
        group: WORKSPACE_GROUP,
        enabled: () => isRunning,
        run: () => exams.delete(attempt),
      },
      {
        id: 'exam.result',
        title: 'Back to the result',
        group: WORKSPACE_GROUP,
        enabled: () => !isRunning,
        run: showResult,
      },
    ),
  );
</script>

<div class="bar">
  <nav aria-label="Exam tasks"><TaskChips tasks={attempt.tasks} {current} onopen={open} /></nav>
  {#if isRunning}
    <Button kind="quiet" onclick={openDocs}><BookOpen size={13} />Kubernetes docs</Button>
    <span class="time"><Countdown deadline={attempt.deadline} /></span>
    <Button onclick={() => (isFinishing = true)}>Finish exam…</Button>
  {:else}
    <span class="score">Score <strong>{attempt.score?.percent}%</strong></span>
    <Button onclick={showResult}>Back to the result</Button>
  {/if}
</div>
{#if isFinishing && isRunning}
  <FinishDialog
    {attempt}
    onopen={open}
    onfinish={() => exams.finish(attempt.id)}
    onclose={() => (isFinishing = false)}
  />
{/if}

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 16px;
    padding: 6px 16px 6px 20px;
    border-bottom: 1px solid var(--hairline);
  }
  nav {
    flex: 1;
  }
  .time {
    display: flex;
    font-size: var(--size-4);
  }
  .score {
    color: var(--muted);
    font-size: var(--size-2);
  }
  strong {
    color: var(--ink);
  }
</style>
