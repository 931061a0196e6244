<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import type { ChallengeView } from '../../../app/contracts/ipc/challenges.ts';

  interface Props {
    stages: ChallengeView['stages'];
    current: string;
    onselect: (id: string) => void;
  }
  let { stages, current, onselect }: Props = $props();
</script>

<nav aria-label="Stages">
  {#each stages as { id, title, isDone }, index (id)}
    <button
      type="button"
      class={{ done: isDone }}
      {title}
      aria-label="Stage {index + 1}: {title}{isDone ? ', passed' : ''}"
      aria-current={id === current ? 'step' : undefined}
      onclick={() => onselect(id)}
    >
      {#if isDone}<Check size={14} strokeWidth={2.5} />{:else}{index + 1}{/if}
    </button>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 10px var(--gutter);
    border-bottom: 1px solid var(--hairline);
  }
  button {
    display: grid;
    place-items: center;
    width: 26px;
    height: 26px;
    padding: 0;
    border: 1px solid var(--control-edge);
    border-radius: 50%;
    background: var(--raised);
    font-size: var(--size-2);
  }
  .done {
    border-color: var(--good);
    background: var(--good-tint);
    color: var(--good);
  }
  [aria-current] {
    border-color: var(--accent);
    box-shadow: 0 0 0 3px var(--accent-tint);
    font-weight: 600;
  }
</style>
