<script lang="ts">
  import { isInFocus } from '../../../app/shared/diagram/focus.ts';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import { podGlyphs } from '../../../app/shared/map/base/pod-face.ts';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import MapGlyph from '../map/MapGlyph.svelte';
  import type { GraphPod } from './blocks.ts';
  import { TILE_CHROME, type PlacedPod } from './pod-grid.ts';

  const { box }: { box: PlacedPod<GraphPod> } = $props();
  const { stage, standIns } = $derived.by(useSession());

  /** A name that must be cut keeps its end, which tells replicas apart. */
  const SUFFIX_LENGTH = 5;
  const MIN_HEIGHT_FOR_ICON = 18;
  const { name, namespace, health, status, containers = 1 } = $derived(box.pod);
  const id = $derived(`pod/${namespace}/${name}`);
  const isSelected = $derived(stage.inspector.selectedId === id);
  const isStandIn = $derived(standIns.includes(`${namespace}/${name}`));
  const caption = $derived([isStandIn && 'Stand-in', status].filter(Boolean).join(' · '));
  const fitsBehindName = $derived.by(() => {
    const measure = textMeasurer();
    return measure(caption, 'caption') <= box.width - TILE_CHROME - measure(name, 'name') - 8;
  });
  const label = $derived(`Pod ${name}, namespace ${namespace}, ${caption}`);
  const glyphs = $derived.by(() => {
    if (box.form === 'row') return [{ kind: 'slot', state: health, x: 4, y: 2, width: 16, height: 16 } as const];
    return podGlyphs(
      { x: 2, y: 2, width: 28, height: 28 },
      health,
      Array.from({ length: containers }, () => health),
    );
  });
</script>

<button
  class={[
    'view-item pod',
    box.form,
    health,
    { 'stand-in': isStandIn, highlighted: isInFocus(stage.focus, { kind: 'Pod', name }) },
  ]}
  style={boxStyle(box)}
  tabindex="-1"
  title={label}
  aria-label={label}
  aria-pressed={isSelected}
  onclick={() => stage.inspector.select(isSelected ? undefined : id)}
>
  {#if box.form !== 'cell'}
    {#each glyphs as glyph, index (index)}<MapGlyph {glyph} hue={undefined} color={undefined} />{/each}
    <span class="text">
      <span class="line" style:--name-scale={box.nameScale}>
        <span class="view-name">{name.slice(0, -SUFFIX_LENGTH)}</span><span class="view-name suffix">
          {name.slice(-SUFFIX_LENGTH)}
        </span>
      </span>
      {#if box.form === 'card'}
        <span class="line">
          <span class="view-caption">{caption}</span>
        </span>
      {/if}
    </span>
    {#if box.form === 'row' && fitsBehindName}<span class="view-caption aside">{caption}</span>{/if}
  {:else if (health === 'failed' || health === 'warning') && box.height >= MIN_HEIGHT_FOR_ICON}
    <HealthIcon {health} />
  {/if}
</button>

<style>
  .pod {
    align-items: center;
    gap: 5px;
    padding: 0 3px 0 35px;
  }
  .row {
    padding-left: 25px;
  }
  .pod:hover {
    background: var(--hover);
  }
  .text {
    flex: 1 1 auto;
    min-width: 0;
  }
  .line {
    display: flex;
    align-items: center;
  }
  .view-name {
    font-size: calc(var(--size-2) * var(--name-scale));
  }
  .aside {
    flex-shrink: 100000;
    padding-right: 2px;
  }
  .suffix {
    flex: none;
  }
  .view-caption {
    margin-right: auto;
  }
  .cell.ready {
    background: color-mix(in srgb, var(--owner) 75%, var(--raised));
  }

  .cell {
    justify-content: center;
    padding: 0;
    border: 1px solid var(--owner);
    border-radius: 24%;
  }
  .cell.waiting {
    border-style: dashed;
    background: var(--raised);
  }
  .waiting .view-caption {
    color: var(--ink);
  }
  .warning .view-caption {
    color: var(--warn);
  }
  .failed .view-caption {
    color: var(--bad);
  }
  .cell.warning {
    border-color: var(--warn);
    background: var(--warn-tint);
  }
  .cell.failed {
    border-color: var(--bad);
    border-radius: 50%;
    background: var(--bad);
  }
  .done,
  .terminating {
    border-color: var(--edge);
    background: none;
    color: var(--muted);
  }
  .stand-in :global([data-kind='container'] path) {
    fill-opacity: 0.3;
    stroke: var(--paint);
    stroke-dasharray: 4 10;
  }
</style>
