<script lang="ts">
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import { TITLES, type DrawnGate, type GateScene } from './gates.ts';

  interface Props {
    scene: GateScene;
    /** The sender and all gates fit beside the sentence. Otherwise only the deciding gate is drawn. */
    showsAll: boolean;
  }
  const { scene, showsAll }: Props = $props();

  const deciding = $derived(scene.gates.find(({ state }) => state === 'stopped')?.name ?? 'authorization');
  const gates = $derived(scene.gates.filter(({ name }) => showsAll || name === deciding));
  const ICONS = { passed: 'ready', stopped: 'failed', unreached: 'idle', skipped: 'idle', ahead: 'idle' } as const;
  const isReached = ({ state }: DrawnGate): boolean => state !== 'unreached' && state !== 'ahead';
</script>

{#snippet arrow(isTaken: boolean)}
  <svg class={['arrow', { taken: isTaken }]} width="12" height="10" aria-hidden="true">
    <path class="line" d="M0 5h6" /><path class="head" d="M5 1l7 4-7 4z" />
  </svg>
{/snippet}

<div class="strip" role="group" aria-label="The request at the API server's gates">
  {#if showsAll}
    <div class="sender">
      <span class="view-title" title={scene.sender}>{scene.sender}</span>
      {#if scene.answer}<span class={['view-caption', { failure: scene.isFailure }]}>{scene.answer}</span>{/if}
    </div>
    {@render arrow(true)}
  {/if}
  {#each gates as gate, index (gate.name)}
    {#if index > 0}{@render arrow(isReached(gate))}{/if}
    <div
      class={['gate', gate.state, { warned: gate.hasWarned }]}
      role="note"
      aria-label="{gate.title}: {gate.state}"
      title={gate.caption}
    >
      <span class="heading">
        <HealthIcon health={ICONS[gate.state]} /><span class="view-title">{TITLES[gate.name]}</span>
      </span>
      <!-- The sentence beside the strip has the plug-in and the reason. -->
      {#if gate.caption}<span class="view-caption">
          {gate.state === 'stopped' ? 'rejected' : gate.caption}
        </span>{/if}
    </div>
  {/each}
</div>

<style>
  .strip {
    display: flex;
    flex: none;
    align-items: center;
    height: 36px;
  }
  .gate,
  .sender {
    display: grid;
    align-content: center;
    height: 34px;
    padding: 0 6px;
  }
  .sender {
    flex: none;
    max-width: 108px;
  }
  .gate {
    max-width: 132px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  .heading {
    display: flex;
    align-items: center;
    gap: 5px;
    min-width: 0;
  }
  .stopped {
    border-color: var(--bad);
    background: var(--bad-tint);
  }
  .stopped span,
  .failure {
    color: var(--bad);
  }
  .skipped,
  .unreached {
    border: 1px dashed var(--edge);
    background: none;
    color: var(--muted);
  }
  .arrow {
    flex: none;
    color: var(--edge);
  }
  .line {
    stroke: currentColor;
    stroke-width: 1.5;
  }
  .head {
    fill: currentColor;
  }
  .taken {
    color: var(--ink);
  }
  .gate.warned {
    max-width: 200px;
    border-color: var(--warn);
    background: var(--warn-tint);
  }
</style>
