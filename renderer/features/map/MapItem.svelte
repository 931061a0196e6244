<script lang="ts">
  import { onMount } from 'svelte';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import type { Item } from '../../../app/shared/map/item.ts';
  import MapGlyph from './MapGlyph.svelte';
  import { arrive, leave } from './motion.ts';
  import './items.css';

  interface Props {
    item: Item;
    colors: OwnerColors;
    isSelected: boolean;
    isHighlighted: boolean;
    moves: boolean;
  }
  const { item, colors, isSelected, isHighlighted, moves }: Props = $props();

  const isButton = $derived(item.target !== undefined || item.does !== undefined);
  let element: HTMLElement;

  onMount(() => {
    const own = element;
    const map = own.parentElement!;
    if (moves) arrive(own, item);
    return () => {
      if (map.classList.contains('map-moves')) leave(own, map);
    };
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (only a button gets one) -->
<div
  class={[
    'map-item',
    {
      'view-item': isButton,
      highlighted: isHighlighted,
      'stand-in': item.isStandIn,
      'has-figure': item.figure,
      off: item.isOff,
    },
  ]}
  style={boxStyle(item.box)}
  data-item={item.id}
  data-not-in-picture={item.does === 'open-actions' && !item.texts?.length ? '' : undefined}
  data-shape={item.shape}
  data-state={item.state}
  data-emphasis={item.emphasis}
  data-part={item.hue}
  data-owner={colors.get(item.version ?? '')}
  role={isButton ? 'button' : item.label && 'note'}
  tabindex={isButton ? -1 : undefined}
  title={item.label}
  aria-label={item.label}
  aria-pressed={item.target && !item.does ? isSelected : undefined}
  aria-current={item.emphasis === 'acting' ? 'step' : undefined}
  bind:this={element}
>
  {#each item.glyphs ?? [] as glyph, index (index)}<MapGlyph
      {glyph}
      hue={item.hue}
      color={colors.get(glyph.version ?? '')}
    />{/each}
  {#each item.texts ?? [] as run, index (index)}
    {#if run.isUpright}
      <svg style={boxStyle(run)} data-tone={run.tone}>
        <text class="view-{run.style}" transform="translate(11 {run.height}) rotate(-90)">{run.text}</text>
      </svg>
    {:else}
      <span class="view-{run.style}" style={boxStyle(run)} data-tone={run.tone}>{`${run.text} `}</span>
    {/if}
  {/each}
</div>
