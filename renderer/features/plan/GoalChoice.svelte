<script lang="ts">
  import type { GoalId } from '../../../app/contracts/lab/goals.ts';
  import { EXAM_IDS, EXAMS } from '../../../app/contracts/practice/index.ts';
  import { GOALS } from '../../../app/shared/goals/goals.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';

  let { onchosen }: { onchosen?: () => void } = $props();
  const plan = usePlan();

  const OFFERS = [
    {
      id: 'ship',
      text: 'Put an app on Kubernetes, change it without losing a request, and take it to a real cluster.',
      note: 'You build your own image on the first evening',
    },
    {
      id: 'architecture',
      text: 'Follow a command through every component, then break each one and see what stops.',
      note: 'Leads to a control plane that survives',
    },
  ] as const;

  async function choose(id: GoalId): Promise<void> {
    await plan.choose(id);
    onchosen?.();
  }
</script>

<section aria-label="What did you come for?">
  <h2>What did you come for?</h2>
  <div class="cards">
    {#each OFFERS as { id, text, note } (id)}
      <button
        type="button"
        class={['card', { chosen: goal.id === id }]}
        aria-pressed={goal.id === id}
        onclick={() => choose(id)}
      >
        <strong>{GOALS[id].title}</strong>
        <span>{text}</span>
        <small>{note}</small>
      </button>
    {/each}
    <div class={['card', { chosen: goal.isExam }]} role="group" aria-label="Pass an exam">
      <strong>Pass an exam</strong>
      <span>Find out what you know, then take the chapters and tasks that you still need.</span>
      <div class="exams">
        {#each EXAM_IDS as id (id)}
          <button
            type="button"
            title={EXAMS[id].title}
            aria-label={GOALS[id].title}
            aria-pressed={goal.id === id}
            onclick={() => choose(id)}
          >
            {EXAMS[id].name}
          </button>
        {/each}
      </div>
    </div>
  </div>
  <p>You can change this at any time, and what you have done counts for every goal.</p>
</section>

<style>
  section {
    container-type: inline-size;
  }
  h2 {
    margin: 0 0 12px;
    font-size: var(--size-4);
    font-weight: 620;
    letter-spacing: -0.015em;
  }
  .cards {
    display: grid;
    gap: 8px;
  }
  @container (width > 640px) {
    .cards {
      grid-template-columns: repeat(3, minmax(0, 1fr));
      gap: 16px;
    }
  }
  .card {
    display: grid;
    grid-template-rows: auto 1fr auto;
    gap: 4px;
    padding: 14px 16px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
    font-size: var(--size-3);
    line-height: 1.45;
    text-align: start;
  }
  button:hover,
  .chosen {
    border-color: var(--accent);
  }
  .chosen {
    box-shadow: 0 0 0 1px var(--accent);
  }
  strong {
    font-weight: 620;
  }
  small,
  .exams {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    margin-top: 4px;
  }
  small,
  p {
    color: var(--muted);
    font-size: var(--size-2);
  }
  .exams button {
    height: 28px;
    padding: 0 12px;
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-s);
    background: none;
    font-size: var(--size-2);
    font-weight: 600;
  }
  .exams button:hover,
  .exams [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-tint);
    color: var(--accent);
  }
  p {
    margin: 10px 0 0;
  }
</style>
