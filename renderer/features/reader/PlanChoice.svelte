<script lang="ts">
  import type { Goal } from '../../../app/shared/goals/goal.ts';
  import { GOALS } from '../../../app/shared/goals/goals.ts';

  /** The order in which the book is read. In the app, it leaves the learner's own goal alone. */
  interface Props {
    chosen: Goal | undefined;
    /** The plan has the open chapter. */
    applies: boolean;
    onchoose: (goal: Goal | undefined) => void;
  }
  const { chosen, applies, onchoose }: Props = $props();
  const goals = Object.values(GOALS);
</script>

<select
  class="ui-input needs-script"
  autocomplete="off"
  aria-label="Reading order"
  value={chosen?.id ?? ''}
  onchange={({ currentTarget }) => onchoose(goals.find(({ id }) => id === currentTarget.value))}
>
  <option value="">All chapters</option>
  {#each goals as { id, title } (id)}<option value={id}>{title}</option>{/each}
</select>
{#if chosen && !applies}<p>This chapter is not in that plan, so all chapters are listed.</p>{/if}

<style>
  select {
    width: 100%;
  }
  p {
    margin: 8px 10px 0;
    color: var(--muted);
  }
</style>
