<script lang="ts">
  import type { Mastery } from '../../../app/contracts/practice/index.ts';
  import { practice } from './practice.svelte.ts';
  import { masteryText } from './words.ts';

  /** Shows its tasks in the task list. */
  let { competency }: { competency: Mastery } = $props();
</script>

<button
  type="button"
  aria-label="{competency.title}: {masteryText(competency)}"
  aria-current={practice.topic === competency.id}
  onclick={() => (practice.topic = competency.id)}
>
  <span>{competency.title}</span>
  <span class="count">{competency.total > 0 ? `${competency.mastered} of ${competency.total}` : '–'}</span>
</button>

<style>
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 6px;
    width: 100%;
    padding: 4px 10px;
    border: 0;
    border-radius: var(--radius-s);
    outline-offset: -2px;
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    text-align: left;
  }
  button:hover {
    background: var(--panel);
  }
  button[aria-current='true'] {
    background: var(--accent-tint);
    color: var(--accent);
  }
  .count {
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
</style>
