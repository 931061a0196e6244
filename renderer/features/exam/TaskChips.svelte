<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Flag from '@lucide/svelte/icons/flag';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import type { ExamTaskView } from '../../../app/contracts/ipc/exams.ts';
  import { taskStatus } from './words.ts';

  interface Props {
    tasks: readonly ExamTaskView[];
    current?: number;
    onopen: (number: number) => void;
  }
  let { tasks, current, onopen }: Props = $props();
  const MARKS = { new: undefined, opened: undefined, solved: Check, partial: Minus, missed: X };
</script>

<div class="chips">
  {#each tasks as task (task.number)}
    {const { tone, label } = $derived(taskStatus(task))}
    {const isFlagged = $derived(task.isFlagged && task.score === undefined)}
    {const Mark = $derived(isFlagged ? Flag : MARKS[tone])}
    <button
      type="button"
      class={[tone, { flagged: isFlagged }]}
      aria-current={task.number === current ? 'step' : undefined}
      aria-label="Task {task.number}, {isFlagged ? 'flagged' : label.toLowerCase()}"
      title="{task.title} · {task.weight}%"
      onclick={() => onopen(task.number)}
    >
      {task.number}
      {#if Mark}<span class="mark">
          <Mark size={8} strokeWidth={isFlagged ? 2 : 4} fill={isFlagged ? 'currentColor' : 'none'} />
        </span>{/if}
    </button>
  {/each}
</div>

<style>
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  button {
    position: relative;
    width: 28px;
    height: 28px;
    padding: 0;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: var(--tint, var(--hover));
    color: var(--tone, var(--ink));
    font-size: var(--size-2);
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .new {
    border: 1px dashed var(--edge);
    background: none;
    color: var(--muted);
    font-weight: 400;
  }
  .flagged,
  .partial {
    --tone: var(--warn);
    --tint: var(--warn-tint);
  }
  .solved {
    --tone: var(--good);
    --tint: var(--good-tint);
  }
  .missed {
    --tone: var(--bad);
    --tint: var(--bad-tint);
  }
  button:hover {
    border: 1px solid var(--accent);
  }
  button[aria-current] {
    border: 1px solid var(--accent);
    background: var(--accent);
    color: var(--paper);
    font-weight: 600;
  }
  .mark {
    position: absolute;
    top: -6px;
    right: -6px;
    display: grid;
    place-items: center;
    width: 14px;
    height: 14px;
    border: 1px solid var(--paper);
    border-radius: 50%;
    background: var(--tone);
    color: var(--paper);
  }
</style>
