<script lang="ts">
  import { VERB_HEIGHT, type Connector } from './connectors.ts';

  const { connectors }: { connectors: readonly Connector[] } = $props();
</script>

{#if connectors.length > 0}
  <svg class="view-layer" aria-hidden="true">
    {#each connectors as { id, path, relation, state } (id)}
      <path class="{relation} {state}" d={path} marker-end="url(#object-{state === 'blocked' ? 'blocked' : 'arrow'})" />
    {/each}
    {#each connectors as { id, label, state } (id)}
      {#if label}
        {#each label.verbs as verb, line (verb)}
          <text class={state} x={label.x} y={label.y + 3.5 + (line - (label.verbs.length - 1) / 2) * VERB_HEIGHT}>
            {verb}
          </text>
        {/each}
      {/if}
    {/each}
  </svg>
{/if}

<style>
  path {
    stroke: color-mix(in srgb, var(--muted) 75%, var(--paper));
    stroke-width: 1.25;
  }
  path.routes.active {
    stroke: var(--part-apiserver);
  }
  path.inactive {
    stroke-dasharray: 4 4;
  }
  path:is(.broken, .blocked) {
    stroke: var(--bad);
    stroke-width: 1.5;
    stroke-dasharray: 5 4;
  }
  text {
    fill: var(--muted);
    font-size: var(--size-1);
    paint-order: stroke;
    stroke: var(--map-store);
    stroke-linejoin: round;
    stroke-width: 5;
    text-anchor: middle;
  }
  text:is(.broken, .blocked) {
    fill: var(--bad);
  }
</style>
