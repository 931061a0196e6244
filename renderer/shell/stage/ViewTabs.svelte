<script lang="ts">
  import { controlsFor, useControls } from '../../state/calm-start.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { VIEWS } from './views.ts';

  const shows = useControls();
  const { stage } = $derived.by(useSession());
  const tabs = $derived(VIEWS.filter(({ id }) => controlsFor(id).every(shows)));

  function moveBetweenTabs(event: KeyboardEvent, index: number): void {
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    stage.tab = tabs.at(target % tabs.length)!.id;
    document.getElementById(`stage-tab-${stage.tab}`)?.focus();
  }
</script>

{#if tabs.length > 1}
  <div role="tablist" aria-label="Views">
    {#each tabs as { id, label }, index (id)}
      <button
        id="stage-tab-{id}"
        role="tab"
        aria-selected={stage.tab === id}
        aria-controls="stage-picture"
        tabindex={stage.tab === id ? 0 : -1}
        onclick={() => (stage.tab = id)}
        onkeydown={(event) => moveBetweenTabs(event, index)}
      >
        {label}
      </button>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
    margin-left: auto;
  }
  button {
    position: relative;
    height: 26px;
    padding: 0 6px;
    border: 0;
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
    outline-offset: -2px;
  }
  button:hover,
  [aria-selected='true'] {
    color: var(--ink);
  }
  [aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 6px 0;
    border-top: 2px solid var(--accent);
  }
</style>
