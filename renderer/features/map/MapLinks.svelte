<script lang="ts">
  import { roundedPath, type Point } from '../../../app/shared/diagram/geometry.ts';
  import type { Link } from '../../../app/shared/map/item.ts';
  import Shine from './Shine.svelte';

  const { links }: { links: readonly Link[] } = $props();

  const arrows = $derived(links.filter(({ end }) => end === 'arrow'));
  const bridges = $derived(links.filter(({ isOnTop }) => isOnTop));
  const cutEnds = $derived(links.flatMap(({ points, cutAt }) => (cutAt ? [points[0]!, points.at(-1)!] : [])));
  const signs = $derived(
    links.flatMap(({ id, points, start, end, cutAt }) => {
      const at = cutAt ?? (start && points[0]) ?? (end && end !== 'arrow' && points.at(-1));
      return at ? { id, ...at, isBar: (start ?? end) === 'bar' } : [];
    }),
  );

  function headingOf(points: readonly Point[]): number {
    const tip = points.at(-1)!;
    const before = points.findLast(({ x, y }) => x !== tip.x || y !== tip.y) ?? tip;
    return (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  }
</script>

<svg class="view-layer" role="group" aria-label="Lines">
  <Shine id="map-shine" />
  {#each links as { id, points, state, hue, label } (id)}
    <path
      class="line {state}"
      role="img"
      aria-label={label}
      data-part={hue}
      d={roundedPath(points, state === 'told' ? 20 : 12)}
      pathLength={state === 'told' ? 1 : undefined}
    />
  {/each}
</svg>
<!-- Lines pass under the items, and their ends lie on top. -->
<svg class="view-layer ends" aria-hidden="true">
  {#each bridges as { id, points, state } (id)}
    <path class="casing" d={roundedPath(points, 12)} />
    <path class="line {state}" d={roundedPath(points, 12)} />
  {/each}
  {#each cutEnds as { x, y }, index (index)}<circle cx={x} cy={y} r="4" />{/each}
  {#each arrows as { id, points, state, hue } (id)}
    {const { x, y } = $derived(points.at(-1)!)}
    <path
      class="head {state}"
      data-part={hue}
      d={state === 'told' ? 'M1 0l-9 -5v10z' : 'M1 0l-6 -3.5v7z'}
      transform="translate({x} {y}) rotate({headingOf(points)})"
    />
  {/each}
  {#each signs as { id, x, y, isBar } (id)}
    <g class="failed" transform="translate({x} {y})">
      <circle r="8" /><path class="sign" d={isBar ? 'M-3.5 0h7' : 'M-2.5 -2.5l5 5m0 -5l-5 5'} />
    </g>
  {/each}
</svg>

<style>
  svg {
    z-index: 1;
  }
  .ends {
    z-index: 3;
  }
  .line {
    stroke: currentColor;
  }
  .wire,
  .cut {
    color: var(--edge);
    stroke-width: 1.25;
  }
  .wire[data-part] {
    color: color-mix(in srgb, var(--part-apiserver) 50%, var(--raised));
  }
  .wire[data-part='kube-proxy'] {
    color: color-mix(in srgb, var(--part-apiserver) 22%, var(--raised));
  }
  .wire[data-part='etcd'] {
    color: color-mix(in srgb, var(--part-etcd) 60%, var(--raised));
  }
  .cut {
    stroke-dasharray: 2 4;
  }
  .idle {
    color: color-mix(in srgb, var(--hue) 45%, var(--panel));
    stroke-width: 1.25;
  }
  .used,
  .told,
  .ghost {
    color: var(--hue);
    stroke-width: 1.75;
  }
  .used {
    color: color-mix(in srgb, var(--hue) 78%, var(--raised));
    stroke-width: 1.5;
  }
  .told {
    stroke-width: 2.5;
  }
  .ghost {
    stroke-width: 1.25;
    stroke-dasharray: 4 3;
  }
  .failed {
    color: var(--bad);
    stroke-width: 1.75;
  }
  .line.failed {
    stroke-dasharray: 4 4;
  }
  .casing {
    stroke: var(--paper);
    stroke-width: 5;
  }
  .head {
    fill: currentColor;
  }
  circle {
    fill: var(--bad);
    stroke: var(--paper);
    stroke-width: 1.5;
  }
  .sign {
    stroke: var(--paper);
    stroke-linecap: round;
  }
  @media (prefers-reduced-motion: no-preference) {
    .line.told {
      stroke-dasharray: 1;
      animation: draw 300ms ease-out;
    }
  }
  @keyframes draw {
    from {
      stroke-dashoffset: 1;
    }
  }
</style>
