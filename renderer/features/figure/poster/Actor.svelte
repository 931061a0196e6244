<script lang="ts">
  import Gauge from '@lucide/svelte/icons/gauge';
  import HardDrive from '@lucide/svelte/icons/hard-drive';
  import Network from '@lucide/svelte/icons/network';
  import type { Glyph } from '../../../../app/shared/map/item.ts';
  import MapGlyph from '../../map/MapGlyph.svelte';
  import { ACTORS, type ActorId } from './cast.ts';
  import { labelOf } from './label.ts';
  import type { Place } from './layouts.ts';

  interface Props {
    place: Place;
    does: string;
    isBrief: boolean;
    isStopped: boolean;
    /** The id of the spheres' gradient. */
    shine: string;
    onchoose: (() => void) | undefined;
  }
  const { place, does, isBrief, isStopped, shine, onchoose }: Props = $props();

  /** For the add-ons that have no glyph on the map. */
  const ICONS: Partial<Record<ActorId, typeof Gauge>> = { network: Network, storage: HardDrive, metrics: Gauge };
  const { id, x, y, size, card, isRepeat } = $derived(place);
  const { name, short, glyph } = $derived(ACTORS[id]);
  const Icon = $derived(ICONS[id]);
  const label = $derived(labelOf(place, isBrief ? (short ?? name) : name, isBrief || isRepeat ? '' : does));
  const semantics = $derived.by(() => {
    if (isRepeat) return { 'aria-hidden': true };
    return onchoose && { role: 'button', tabindex: 0, 'aria-label': `${name}: ${does}`, 'aria-pressed': isStopped };
  });

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onchoose?.();
  }
</script>

{#snippet shape(kind: Glyph['kind'], width: number)}
  {const box = $derived({ x: x - width / 2, y: y - width / 2, width, height: width })}
  <svg {...box}>
    <MapGlyph glyph={{ ...box, kind, state: isStopped ? 'stopped' : 'ready' }} hue={id} color={undefined} {shine} />
  </svg>
{/snippet}

<g
  class={['actor', { choosable: onchoose, stopped: isStopped, brief: isBrief }]}
  data-part={id}
  {...semantics}
  onclick={onchoose}
  {onkeydown}
>
  <rect class={{ card }} {...card ?? label.box} rx={id === 'kubectl' ? 7 : 12} />
  {#if glyph}{@render shape(glyph, size)}{/if}
  {#if id === 'kube-apiserver' && !isStopped && !isBrief}<circle cx={x} cy={y} r={size / 2 - 1} />{/if}
  {#if id === 'pod'}{@render shape('container', size * 0.48)}{/if}
  {#if Icon}<Icon x={x - size * 0.23} y={y - size * 0.22} size={size * 0.46} strokeWidth={2.4} />{/if}
  {#each label.rows as row, index (index)}
    <text class={{ own: row.isName }} x={row.x} y={row.y} text-anchor={label.anchor}>{row.text}</text>
  {/each}
</g>

<style>
  .actor {
    --tint: var(--hue, var(--part-runtime));
    --owner: var(--tint);
    color: var(--tint);
    outline: none;
  }
  .actor :global(svg) {
    overflow: visible;
  }
  circle {
    fill: none;
    stroke: var(--paper);
    stroke-width: 2;
  }
  rect {
    fill: none;
    pointer-events: all;
  }
  .card {
    fill: color-mix(in srgb, var(--tint) 9%, var(--raised));
    stroke: color-mix(in srgb, var(--tint) 55%, var(--raised));
  }
  [data-part='kubectl'] .card {
    fill: var(--raised);
  }
  [data-part='etcd'] .card {
    fill: var(--map-store);
    stroke-opacity: 0.5;
  }
  /* The spine of the picture. */
  [data-part='kube-apiserver']:not(.stopped) {
    color: var(--ink);
    & .card {
      fill: var(--tint);
    }
    & text {
      fill: var(--paper);
    }
    &:not(.brief) .own {
      font-size: 16px;
    }
  }
  text {
    fill: var(--muted);
    font-size: 13px;
  }
  .own {
    fill: currentColor;
    font-size: 14px;
    font-weight: 640;
  }
  .brief .own {
    font-size: 12.5px;
    font-weight: 600;
  }
  .stopped {
    color: var(--bad);
  }
  .stopped .own {
    text-decoration: line-through;
  }
  .stopped rect {
    fill: var(--bad-tint);
  }
  .stopped .card {
    fill: var(--bad-tint);
    stroke: var(--bad);
    stroke-dasharray: 5 4;
  }
  .choosable {
    cursor: pointer;
  }
  .choosable:hover rect {
    stroke: currentColor;
  }
  .actor:focus-visible rect {
    stroke: var(--ink);
    stroke-width: 2.5;
    stroke-opacity: 1;
  }
</style>
