<script lang="ts" module>
  export type { ZoomControl } from './zoom-control.ts';
  export const ZOOM_STEP = 1.25;
</script>

<script lang="ts">
  import { select } from 'd3-selection';
  import { zoom, zoomIdentity, type D3ZoomEvent } from 'd3-zoom';
  import { untrack, type Snippet } from 'svelte';
  import { useSession } from '../workspace/session.svelte.ts';
  import { bottom, clamp, right, type Box, type Size } from '../../app/shared/diagram/geometry.ts';
  import { nextInDirection } from './navigation.ts';

  interface Props {
    label: string;
    size: Size;
    content: Size;
    /** Small content is enlarged up to this scale. */
    maxScale?: number;
    /** Content shrinks no further than this by itself. */
    minScale?: number;
    /** The scale of content that is too tall to fit. */
    overflowScale?: number;
    /** The part that matters. Unless all of the content fits at full size, the scale suits this part, and it is in view. */
    frames?: Box | undefined;
    /** A part of the content that is brought into view, unless the learner has chosen a scale. */
    follows?: Box | undefined;
    children: Snippet;
  }
  let { label, size, content, maxScale = 1, minScale, overflowScale = 1, frames, follows, children }: Props = $props();
  const { stage } = $derived.by(useSession());

  /** Content shrinks no further by itself, so that its text stays readable. */
  const READABLE_SCALE = 0.7;
  /** A view this short is mostly that of a zoomed window, whose text is larger to begin with. */
  const SHORT_VIEW = { height: 220, readableScale: 0.6 };
  const SCALE_EXTENT: [number, number] = [0.1, 3];
  const REVEAL_MARGIN = 12;
  /** Both layouts leave at least this much empty around their content. */
  const CONTENT_MARGIN = 8;
  const SETTLE_MS = 300;

  let element: HTMLElement;
  let transform = $state.raw(zoomIdentity);
  /** The learner has chosen a scale. */
  let isZoomed = false;
  /** The last move was not caused by new content, and must not be animated. */
  let isManual = $state(true);
  let isPlaced = false;
  let lastFocused: EventTarget | null = null;
  const { width, height } = $derived(content);
  const viewWidth = $derived(size.width);
  const fittingScale = $derived(Math.min(maxScale, size.width / width, size.height / height));
  const readableScale = $derived(
    minScale ?? (size.height < SHORT_VIEW.height ? SHORT_VIEW.readableScale : READABLE_SCALE),
  );
  const automaticScale = $derived.by(() => {
    const framing = frames && Math.min(size.width / frames.width, size.height / frames.height);
    if (framing) return Math.max(fittingScale, clamp(framing, readableScale, 1));
    return fittingScale >= readableScale ? fittingScale : clamp(size.width / width, readableScale, overflowScale);
  });
  /** As text, so that an equal frame leaves the view where the learner has moved it. */
  const frameKey = $derived(frames && JSON.stringify([frames, automaticScale]));
  const cutSides = $derived.by(() => {
    const hidden = {
      top: -transform.y,
      left: -transform.x,
      right: transform.applyX(width) - size.width,
      bottom: transform.applyY(height) - size.height,
    };
    return Object.entries(hidden).flatMap(([side, length]) => (length > CONTENT_MARGIN * transform.k ? [side] : []));
  });

  const behavior = zoom<HTMLElement, unknown>()
    .scaleExtent(SCALE_EXTENT)
    .clickDistance(4)
    .wheelDelta(({ deltaY }: WheelEvent) => -clamp(deltaY, -30, 30) / 100)
    .filter((event: MouseEvent) =>
      event.type === 'wheel' ? event.ctrlKey || event.metaKey : event.type !== 'dblclick' && !event.button,
    )
    .on('zoom', (event: D3ZoomEvent<HTMLElement, unknown>) => {
      if (event.sourceEvent && event.transform.k !== transform.k) isZoomed = true;
      transform = event.transform;
      isManual = true;
    });

  $effect(() => {
    const selection = select(element).call(behavior);
    return () => void selection.on('.zoom', null);
  });
  $effect(() => {
    behavior
      .extent([
        [0, 0],
        [size.width, size.height],
      ])
      .translateExtent([
        [0, 0],
        [width, height],
      ]);
    const scale = automaticScale;
    untrack(() => scaleTo(isZoomed ? transform.k : scale));
    isManual = !isPlaced;
    isPlaced = true;
  });

  $effect(() => {
    if (frameKey && !isZoomed) untrack(() => bringIntoView(frames!, 0));
  });
  $effect(() => {
    const box = follows;
    if (box && !isZoomed) untrack(() => bringIntoView(box));
  });

  /** Of a box that is larger than the view, the top left corner. */
  function bringIntoView(box: Box, margin = REVEAL_MARGIN): void {
    const shift = (start: number, end: number, room: number): number =>
      Math.max(margin - start, Math.min(0, room - margin - end));
    panBy(
      shift(transform.applyX(box.x), transform.applyX(right(box)), size.width),
      shift(transform.applyY(box.y), transform.applyY(bottom(box)), size.height),
    );
    isManual = false;
  }

  // Separate effects, so that whichever changed last comes into view.
  $effect(() => (stage.focus.length > 0 ? revealSoon('.highlighted') : undefined));
  $effect(() => (stage.inspector.selection ? revealSoon('[aria-pressed="true"]') : undefined));

  /** Waits until the inspector has taken its space. Returns what cancels it. */
  function revealSoon(selector: string): () => void {
    void viewWidth;
    const timer = setTimeout(() => {
      const item = element.querySelector(selector);
      if (item) reveal(item, { centre: true });
    }, SETTLE_MS);
    return () => clearTimeout(timer);
  }

  export function zoomBy(factor: number): void {
    isZoomed = true;
    behavior.scaleBy(select(element), factor);
  }

  /** Returns to the automatic scale. */
  export function fit(): void {
    isZoomed = false;
    scaleTo(automaticScale);
  }

  export function isCutOff(): boolean {
    return cutSides.length > 0;
  }

  export function showAll(): void {
    isZoomed = fittingScale !== automaticScale;
    scaleTo(fittingScale);
    element.focus();
  }

  function scaleTo(scale: number): void {
    behavior.scaleTo(select(element), scale, [0, 0]);
  }

  function panBy(x: number, y: number): void {
    behavior.translateBy(select(element), x / transform.k, y / transform.k);
  }

  function onwheel(event: WheelEvent): void {
    if (event.ctrlKey || event.metaKey) return;
    if (event.shiftKey) panBy(-event.deltaX - event.deltaY, 0);
    else panBy(-event.deltaX, -event.deltaY);
  }

  /** @param centre an item that has to move goes to the middle, which shows its neighbours too */
  function reveal(item: Element, { centre = false } = {}): void {
    const frame = element.getBoundingClientRect();
    const box = item.getBoundingClientRect();
    const x = clamp(0, frame.left + REVEAL_MARGIN - box.left, frame.right - REVEAL_MARGIN - box.right);
    const y = clamp(0, frame.top + REVEAL_MARGIN - box.top, frame.bottom - REVEAL_MARGIN - box.bottom);
    if (!centre) return panBy(x, y);
    const toMiddleX = (frame.left + frame.right - box.left - box.right) / 2;
    const toMiddleY = (frame.top + frame.bottom - box.top - box.bottom) / 2;
    panBy(x !== 0 && box.width < frame.width ? toMiddleX : x, y !== 0 && box.height < frame.height ? toMiddleY : y);
  }

  function itemAfter(current: HTMLElement, key: string): HTMLElement | undefined {
    const items = [...element.querySelectorAll<HTMLElement>('.view-item:not([inert])')];
    if (key === 'Home') return items[0];
    if (key === 'End') return items.at(-1);
    if (current === element)
      return (
        items.find((item) => item === lastFocused) ?? items.find((item) => item.ariaPressed === 'true') ?? items[0]
      );
    // Without sight of the picture, only an order makes sure that nothing is missed.
    if (key.startsWith('Page')) return items[items.indexOf(current) + (key === 'PageDown' ? 1 : -1)];
    const boxes = items.map((item) => item.getBoundingClientRect());
    return items[nextInDirection(current.getBoundingClientRect(), boxes, key)];
  }

  function onkeydown(event: KeyboardEvent): void {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (key === '+' || key === '=') zoomBy(ZOOM_STEP);
    else if (key === '-') zoomBy(1 / ZOOM_STEP);
    else if (key === '0') fit();
    else if (/^(Arrow|Home|End|Page)/.test(key)) {
      const item = itemAfter(event.target as HTMLElement, key);
      item?.focus({ preventScroll: true });
      if (item) reveal(item);
    } else return;
    event.preventDefault();
  }

  /** Keeps the keyboard in the view when the focused Pod is deleted. */
  function onfocusout({ target }: FocusEvent): void {
    if (target !== element) lastFocused = target;
    queueMicrotask(() => {
      if (!(target as Element).isConnected && document.activeElement === document.body) element?.focus();
    });
  }
</script>

<!-- Only inside an application does a screen reader pass the arrow keys on. Orca is silent if that itself has the focus. -->
<div role="application" aria-label="Map" style:display="contents">
  <!-- The whole view is one tab stop; the arrow keys move between its buttons. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class={['viewport', { pannable: isCutOff() }]}
    bind:this={element}
    role="group"
    aria-label="{label}. Use the arrow keys to move."
    tabindex="0"
    {onkeydown}
    {onwheel}
    {onfocusout}
  >
    <div
      class={['content', { manual: isManual }]}
      style:width="{width}px"
      style:height="{height}px"
      style:transform="translate({Math.round(transform.x)}px, {Math.round(transform.y)}px) scale({transform.k})"
    >
      {@render children()}
    </div>
    {#each cutSides as side (side)}<div class="fade {side}"></div>{/each}
  </div>
</div>

<style>
  .viewport {
    position: absolute;
    inset: 0;
    overflow: clip;
    contain: strict;
    background: var(--view-ground, var(--paper));
    outline: none;
    user-select: none;
  }
  /* An outline would lie under the content. */
  .viewport:focus-visible::after {
    content: '';
    position: absolute;
    inset: 0;
    border: 2px solid var(--accent);
    pointer-events: none;
  }
  .content {
    position: absolute;
    transform-origin: 0 0;
  }
  .pannable {
    cursor: grab;
  }
  /* Shows on which sides the content goes on. */
  .fade {
    --fade: transparent, var(--paper) 65%, var(--hairline);
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .top {
    bottom: calc(100% - 18px);
    background: linear-gradient(to top, var(--fade));
  }
  .bottom {
    top: calc(100% - 18px);
    background: linear-gradient(to bottom, var(--fade));
  }
  .left {
    right: calc(100% - 18px);
    background: linear-gradient(to left, var(--fade));
  }
  .right {
    left: calc(100% - 18px);
    background: linear-gradient(to right, var(--fade));
  }
</style>
