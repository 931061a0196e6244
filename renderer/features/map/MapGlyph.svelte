<script lang="ts" module>
  import Activity from '@lucide/svelte/icons/activity';
  import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
  import BookA from '@lucide/svelte/icons/book-a';
  import Box from '@lucide/svelte/icons/box';
  import Cloud from '@lucide/svelte/icons/cloud';
  import Code from '@lucide/svelte/icons/code';
  import Crosshair from '@lucide/svelte/icons/crosshair';
  import Power from '@lucide/svelte/icons/power';
  import RefreshCw from '@lucide/svelte/icons/refresh-cw';
  import Server from '@lucide/svelte/icons/server';
  import Signpost from '@lucide/svelte/icons/signpost';
  import Split from '@lucide/svelte/icons/split';
  import Wrench from '@lucide/svelte/icons/wrench';

  /** By the kind of glyph, or of the component that a sphere stands for. */
  const ICONS: Readonly<Record<string, typeof Box>> = {
    machine: Server,
    power: Power,
    pulse: Activity,
    fork: Signpost,
    names: BookA,
    rules: Split,
    balancer: Cloud,
    program: Code,
    'kube-apiserver': ArrowLeftRight,
    'kube-scheduler': Crosshair,
    'kube-controller-manager': RefreshCw,
    'cloud-controller-manager': Cloud,
    kubelet: Wrench,
    'container-runtime': Box,
    'kube-proxy': Split,
  };
</script>

<script lang="ts">
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import type { Glyph } from '../../../app/shared/map/item.ts';
  import { HEPTAGON, MARKS, wallPath } from '../../diagram/shapes.ts';
  import './glyphs.css';

  interface Props {
    glyph: Glyph;
    hue: string | undefined;
    color: number | undefined;
    /** The id of a `Shine` that is displayed. */
    shine?: string;
  }
  const { glyph, hue, color, shine = 'map-shine' }: Props = $props();

  const { kind, state, openings = [] } = $derived(glyph);
  const isSphere = $derived(kind === 'sphere' || kind === 'planet');
  const Icon = $derived(glyph.width < 12 ? undefined : ICONS[isSphere ? (hue ?? '') : kind]);
  const iconSize = $derived(
    ['machine', 'power', 'pulse'].includes(kind) ? 100 : ['sphere', 'balancer'].includes(kind) ? 56 : 46,
  );
</script>

{#if kind === 'track' || kind === 'share'}
  <i class="map-glyph" data-kind={kind} data-look={state} style={boxStyle(glyph)} data-owner={color}></i>
{:else}
  <svg
    class="map-glyph"
    data-kind={kind}
    data-look={state}
    style={boxStyle(glyph)}
    style:--px={100 / glyph.width}
    data-owner={color}
    viewBox="0 0 100 100"
    aria-hidden="true"
  >
    {#if kind === 'pod' || kind === 'slot' || kind === 'fork' || kind === 'names'}
      <path class="body" d={HEPTAGON} />
      {#if kind === 'slot' && (state === 'failed' || state === 'warning')}<path class="mark" d={MARKS[state]} />{/if}
    {:else if kind === 'container'}
      <path class="top" d="M50 2L92 26L50 50L8 26z" />
      <path class="left" d="M8 26L50 50V98L8 74z" />
      <path class="right" d="M92 26L50 50V98L92 74z" />
    {:else if isSphere}
      {#if kind === 'planet'}<ellipse class="orbit" cx="50" cy="54" rx="112" ry="34" /><circle
          class="moon"
          cx="140"
          cy="74"
          r="7"
        />{/if}
      <circle class="halo" cx="50" cy="50" r="66" />
      <circle class="body" cx="50" cy="50" r="49" />
      <circle class="shine" cx="50" cy="50" r="49" fill="url(#{shine})" />
    {:else if kind === 'disk'}
      <path class="body" d="M12 22v56a38 15 0 0 0 76 0v-56" />
      <path class="seam" d="M12 50a38 15 0 0 0 76 0" />
      <ellipse class="body lid" cx="50" cy="22" rx="38" ry="15" />
    {:else if kind === 'rules'}
      <path class="body" d="M50 0L100 50L50 100L0 50z" />
    {:else if kind === 'balancer'}
      <circle class="body" cx="50" cy="50" r="49" />
    {:else if kind === 'people'}
      <path class="behind" d="M72 20a14 14 0 1 0 .1 0zM48 82a24 28 0 0 1 48 0z" />
      <path class="body" d="M36 14a17 17 0 1 0 .1 0zM6 88a30 33 0 0 1 60 0z" />
    {:else if kind === 'wall'}
      <path class="bricks" d={wallPath(openings)} />
      {#each openings as side (side)}
        <path class="gate" d="M32 -3v16M68 -3v16" transform="rotate({side === 'in' ? 0 : 90} 50 50)" />
      {/each}
    {:else if kind === 'health'}
      <circle class="body" cx="50" cy="50" r="50" /><path class="mark" d={MARKS[state ?? '']} />
    {/if}
    {#if Icon}<Icon
        x={50 - iconSize / 2}
        y={50 - iconSize / 2}
        size={iconSize}
        strokeWidth={iconSize < 100 ? 2.4 : 1.9}
      />{/if}
  </svg>
{/if}
