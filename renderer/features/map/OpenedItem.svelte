<script lang="ts">
  import { dequal } from 'dequal/lite';
  import { prefersReducedMotion } from 'svelte/motion';
  import { scale as grow } from 'svelte/transition';
  import { NODE_PLACE } from '../../../app/contracts/explain/inside-node.ts';
  import { boxStyle, center, clamp, right, type Size } from '../../../app/shared/diagram/geometry.ts';
  import { placeOfStep } from '../../../app/shared/inside-node/place.ts';
  import { openedBy } from '../../../app/shared/map/opened.ts';
  import { API_WIDTH } from '../../../app/shared/map/layout/plane.ts';
  import type { MapScene } from '../../../app/shared/map/scene.ts';
  import { settled } from '../../state/settled.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { nodePlaceOf } from '../inside/can-look-inside.ts';
  import Inside from '../inside/Inside.svelte';
  import { idOfSelection, selectionOf } from './activate.ts';

  /** The inside of a Pod, a node or a component. It grows from the item's place, and leaves the control plane in view. */
  const { scene, scale, size }: { scene: MapScene; scale: number; size: Size } = $props();
  const { stage, shownCluster: cluster } = $derived.by(useSession());

  const MARGIN = 4;
  const WIDTH = { least: 480, leastForNode: 636, most: 720 };
  const MAX_HEIGHT = 460;

  const place = settled(() => {
    if (typeof stage.opened !== 'string') return stage.opened && nodePlaceOf(stage.opened);
    // The last step's node must not show the fault that the next one hides.
    return stage.step.heldBack.length > 0 ? undefined : placeOfStep(stage.opened, cluster.pods);
  }, dequal);
  const target = $derived.by(() => {
    if (typeof stage.opened !== 'string') return stage.opened;
    if (NODE_PLACE.test(stage.opened)) return place.value && selectionOf({ kind: 'Node', name: place.value.node });
    const found = openedBy(stage.opened, cluster.pods);
    return found ? selectionOf(found) : undefined;
  });
  const id = $derived(idOfSelection(target));
  const box = $derived.by(() => {
    const { controlPlane, planeBody, apiServer } = scene.layout;
    // A large control plane lends the room of its API server.
    const left = apiServer.width === API_WIDTH.large ? right(planeBody) + MARGIN : right(controlPlane) + 12;
    const beside = size.width - left * scale - MARGIN;
    const width = Math.min(
      clamp(beside, place.value ? WIDTH.leastForNode : WIDTH.least, WIDTH.most),
      size.width - 2 * MARGIN,
    );
    const height = Math.min(MAX_HEIGHT, size.height - 2 * MARGIN);
    return { x: size.width - MARGIN - Math.max(width, beside), y: (size.height - height) / 2, width, height };
  });
  const origin = $derived.by(() => {
    const item = scene.items.find((one) => one.id === id);
    return item && `${center(item.box).x * scale - box.x}px ${center(item.box).y * scale - box.y}px`;
  });
  let panel = $state<HTMLElement>();

  // A step that opens it leaves the focus in the terminal.
  $effect(() => {
    if (typeof stage.opened === 'object') panel?.focus({ preventScroll: true });
  });

  function close(): void {
    const item = panel?.parentElement?.querySelector<HTMLElement>(`[data-item="${CSS.escape(id ?? '')}"]`);
    stage.opened = undefined;
    item?.focus({ preventScroll: true });
  }

  function onkeydown(event: KeyboardEvent): void {
    const isTyping = (event.target as Element).closest('.xterm, .cm-editor, [role=dialog], [role=menu]');
    if (target && event.key === 'Escape' && !event.defaultPrevented && (!isTyping || isTyping === panel)) close();
  }
</script>

<svelte:window {onkeydown} />

{#each target ? [target] : [] as shown (idOfSelection(shown))}
  <div
    bind:this={panel}
    role="dialog"
    aria-label="Look inside"
    tabindex="-1"
    style={boxStyle(box)}
    style:transform-origin={origin}
    in:grow={{ start: 0.1, opacity: 1, duration: prefersReducedMotion.current ? 0 : 260 }}
  >
    <Inside target={shown} start={place.value} {cluster} onclose={close} />
  </div>
{/each}

<style>
  div {
    position: absolute;
    border-radius: var(--radius-l);
    outline: none;
    box-shadow: var(--shadow);
  }
</style>
