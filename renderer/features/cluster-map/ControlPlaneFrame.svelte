<script lang="ts">
  import type { Layout } from './layout-types.ts';
  import { controlPlaneOutline } from './outline.ts';

  interface Props {
    layout: Layout;
    /** The node that it runs on is selected or pointed at. */
    isNodeMarked: boolean;
  }
  const { layout, isNodeMarked }: Props = $props();
  const { frame } = $derived(layout);
</script>

<svg class="view-layer" class:marked={isNodeMarked} aria-hidden="true">
  <path d={controlPlaneOutline(layout)} />
</svg>
<span class="view-title heading" style:left="{frame.x + 10}px" style:top="{frame.y + 3}px">Control plane</span>

<style>
  svg {
    z-index: -1;
  }
  path {
    fill: var(--panel);
    stroke: var(--hairline);
  }
  .marked path {
    stroke: var(--accent);
    stroke-width: 2;
  }
  .heading {
    position: absolute;
  }
</style>
