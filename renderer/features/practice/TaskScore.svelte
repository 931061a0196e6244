<script lang="ts">
  import type { TaskResult, TaskView } from '../../../app/contracts/practice/index.ts';
  import { count } from '../../ui/format.ts';
  import TaskChecks from './TaskChecks.svelte';
  import { verdictText } from './words.ts';

  let { task, result }: { task: TaskView; result: TaskResult } = $props();
</script>

<div class={['card', { solved: task.isSolved }]}>
  <div class="head">
    <h2>{result.points} of {count(result.maxPoints, 'point')}</h2>
    <span>{task.isSolved ? 'Solved' : `Check ${task.checkCount}`}</span>
    <p>{verdictText(task)}</p>
  </div>
  <div class="checks"><TaskChecks {result} /></div>
</div>

<style>
  .card {
    overflow: hidden;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  .head {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: baseline;
    gap: 2px 8px;
    padding: 10px 14px 12px;
    background: var(--panel);
    color: var(--muted);
    font-size: var(--size-2);
  }
  h2 {
    margin: 0;
    color: var(--ink);
    font-size: var(--size-4);
    font-weight: 650;
  }
  .solved .head {
    background: var(--good-tint);
  }
  .solved h2,
  .solved span {
    color: var(--good);
    font-weight: 650;
  }
  p {
    grid-column: 1 / -1;
    margin: 0;
  }
  .checks {
    padding: 12px 14px;
  }
</style>
