<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import { boxStyle } from '../../diagram/geometry.ts';
  import { CONTROL_PLANE, type Layout } from './layout-types.ts';
  import { controlPlaneOutline } from './outline.ts';

  interface Props {
    layout: Layout;
    /** In the overview: one of its components acts. */
    isActing: boolean;
    /** In the overview: a component that is stopped. */
    stopped: string | undefined;
    /** In the overview: the node that it runs on. */
    node: string | undefined;
    /** The node that it runs on is selected or pointed at. */
    isNodeMarked: boolean;
  }
  const { layout, isActing, stopped, node, isNodeMarked }: Props = $props();
  const { stage } = $derived.by(useSession());
  const box = $derived(layout.components.get(CONTROL_PLANE));
  const { frame } = $derived(layout);
</script>

<svg class="view-layer" class:marked={isNodeMarked} class:plain={box} aria-hidden="true">
  <path d={controlPlaneOutline(layout)} />
</svg>
<span class="view-title heading" style:left="{frame.x + 10}px" style:top="{frame.y + (box ? 7 : 3)}px">
  {box ? 'Your cluster' : 'Control plane'}
</span>
{#if box}
  <div
    class="closed"
    class:wide={box.width > 3 * box.height}
    class:acting={isActing}
    data-part="kube-apiserver"
    style={boxStyle(box)}
  >
    <strong>Control plane</strong>
    <span class="view-caption" class:bad={stopped}>{stopped ? `${stopped} is stopped` : 'manages the cluster'}</span>
    {#if node}<span class="view-caption" title="Node {node}">runs on a node of its own</span>{/if}
    <button type="button" class="view-item" tabindex="-1" onclick={() => (stage.looksInside = true)}>
      Look inside
    </button>
  </div>
{/if}

<style>
  svg {
    z-index: -1;
  }
  path {
    fill: var(--panel);
    stroke: var(--hairline);
  }
  .plain path {
    fill: none;
  }
  .marked path {
    stroke: var(--accent);
    stroke-width: 2;
  }
  .heading {
    position: absolute;
  }
  .closed {
    position: absolute;
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 2px;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--panel);
  }
  .wide {
    justify-content: start;
    padding-left: 12px;
  }
  .acting {
    border-color: var(--hue);
    background: var(--accent-tint);
    box-shadow: 0 0 0 1px var(--hue);
  }
  strong {
    color: var(--hue);
    font-weight: 600;
  }
  .bad {
    color: var(--bad);
  }
  button.view-item {
    position: static;
    padding: 3px 8px;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 500;
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
