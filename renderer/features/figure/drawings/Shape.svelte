<script lang="ts">
  import { HEPTAGON, MARKS } from '../../../diagram/shapes.ts';

  /** The map's outlines, in the tone of the element around it. */
  interface Props {
    shape?: keyof typeof OUTLINES;
    size: number;
    mark?: 'ready' | 'waiting' | 'failed' | undefined;
  }
  const { shape = 'pod', size, mark }: Props = $props();

  const OUTLINES = {
    pod: HEPTAGON,
    node: 'M14 14h72a10 10 0 0 1 10 10v52a10 10 0 0 1 -10 10h-72a10 10 0 0 1 -10 -10v-52a10 10 0 0 1 10 -10z',
    volume: 'M14 18a36 12 0 0 1 72 0v64a36 12 0 0 1 -72 0zM14 18a36 12 0 0 0 72 0',
    object: 'M18 6h46l20 20v68h-66z',
  };
</script>

<svg viewBox="0 0 100 100" width={size} height={size} aria-hidden="true">
  <path class="body" d={OUTLINES[shape]} />
  {#if mark}<path class="mark" d={MARKS[mark]} />{/if}
</svg>

<style>
  svg {
    flex: none;
    overflow: visible;
  }
  path {
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  .body {
    fill: var(--tint);
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .mark {
    fill: none;
    stroke: var(--tone);
    stroke-width: 2;
  }
</style>
