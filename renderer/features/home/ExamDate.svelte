<script lang="ts">
  import { untrack } from 'svelte';
  import type { ExamId } from '../../../app/contracts/practice/index.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import { paceText } from '../plan/words.ts';

  /** Key it by the exam. */
  let { exam }: { exam: ExamId } = $props();
  const plan = usePlan();
  // The field keeps its own value: a saved one that arrived late would undo the next keystroke.
  let date = $state(untrack(() => plan.dateOf(exam)) ?? '');
</script>

<div>
  <label>
    Exam date
    <input class="ui-input" type="date" max="9999-12-31" bind:value={date} onchange={() => plan.setDate(exam, date)} />
  </label>
  <p aria-live="polite">
    {date ? paceText(plan.current.minutesLeft, date, new Date()) : 'Enter it to see your daily pace.'}
  </p>
</div>

<style>
  div {
    margin-top: 8px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  input {
    width: auto;
  }
  p {
    margin: 6px 0 0;
    text-align: end;
  }
</style>
