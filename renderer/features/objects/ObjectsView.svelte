<script lang="ts">
  import Boxes from '@lucide/svelte/icons/boxes';
  import { SvelteMap } from 'svelte/reactivity';
  import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { clamp, type Size } from '../../../app/shared/diagram/geometry.ts';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { viewOptions } from '../../diagram/view-options.svelte.ts';
  import Viewport, { type ZoomControl } from '../../diagram/Viewport.svelte';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import Arrows from './Arrows.svelte';
  import { objectsIn } from './grouping.ts';
  import { around, frameOf } from './framing.ts';
  import { GraphState } from './graph.svelte.ts';
  import IslandView from './IslandView.svelte';
  import LabelBar from './LabelBar.svelte';
  import { GraphLayouter, LEGIBLE_SCALE } from './layout.ts';
  import RegionFrame from './RegionFrame.svelte';

  interface Props {
    bridge: Bridge;
    colors: OwnerColors;
    size: Size;
    /** False when the window already says why nothing updates. */
    explainStale: boolean;
    /** Set to show the objects as they were. */
    revision?: number | undefined;
    isListed?: boolean | undefined;
    /** The objects of a replay's beat or hop. They are lit. */
    concerned?: readonly ObjectRef[] | undefined;
    zoom: ZoomControl | undefined;
  }
  let { bridge, colors, size, explainStale, revision, isListed, concerned, zoom = $bindable() }: Props = $props();
  const { stage } = $derived.by(useSession());

  /** With more objects than this, changes are not animated. */
  const MAX_ANIMATED = 80;
  /** A view below this height is drawn smaller, so more fits in a row. */
  const COMPACT = { height: 240, scale: 0.7 };
  /** In a wider view, a small graph is enlarged. */
  const NATURAL_WIDTH = 700;
  const MAX_SCALE = 1.7;
  const isCompact = $derived(size.height < COMPACT.height);
  const live = new GraphState();
  const layouter = new GraphLayouter();
  const { problem } = $derived(live);
  const graph = $derived.by(() => {
    if (!live.graph || !stage.step.heldBack.includes('explanations')) return live.graph;
    return { ...live.graph, nodes: live.graph.nodes.map((node) => ({ ...node, rules: [], cause: undefined })) };
  });
  const choices = new SvelteMap<string, boolean>();
  let justOpened: string | undefined;
  let dismissedCommand = $state<string>();
  const matches = $derived(
    graph?.matches?.command !== undefined && graph.matches.command === dismissedCommand ? undefined : graph?.matches,
  );
  const lit = $derived.by(() => {
    if (!concerned) return matches && { ids: new Set(matches.ids), keys: matches.keys };
    const subjects = graph?.nodes.filter(({ ref }) =>
      concerned.some(
        ({ kind, name, namespace }) => kind === ref.kind && name === ref.name && namespace === ref.namespace,
      ),
    );
    return subjects?.length ? { ids: new Set(subjects.map(({ id }) => id)), keys: [] } : undefined;
  });
  // A selector from kubectl brings the labels with it. Selecting a card does not, so that nothing moves under the pointer.
  const commandKeys = $derived(matches?.command === undefined ? undefined : matches.keys);
  const layout = $derived(
    graph &&
      layouter.layOut(graph, {
        width: size.width / (isCompact ? COMPACT.scale : 1),
        height: size.height / (isCompact ? COMPACT.scale : 1),
        isCompact,
        choices,
        showsLabels: stage.showsLabels,
        selected: stage.inspector.selectedObject,
        nameAllPods: viewOptions.nameAllPods,
        labelKeys: commandKeys ?? (stage.showsLabels ? [] : undefined),
        measure: textMeasurer(),
        subject: stage.step.subject,
      }),
  );
  const subjectFrame = $derived(
    layout &&
      frameOf(layout, stage.step.subject, { width: size.width / COMPACT.scale, height: size.height / COMPACT.scale }),
  );
  // A new subject must not change the scale of a picture that is legible as a whole.
  const fitsWhole = $derived(
    layout && Math.min(size.width / layout.width, size.height / layout.height) >= LEGIBLE_SCALE,
  );
  let drawnIds: ReadonlySet<string> | undefined;
  let drawnCommand: string | undefined;
  /** The app that was just unfolded, or the island with the objects of the hop or of a new selector, or without a subject, with one that has just appeared. */
  const followed = $derived.by(() => {
    const isNewSelector = matches?.command !== undefined && matches.command !== drawnCommand;
    drawnCommand = matches?.command;
    const before = drawnIds;
    // In a large graph something is always new.
    drawnIds = graph && graph.nodes.length <= MAX_ANIMATED ? new Set(graph.nodes.map(({ id }) => id)) : undefined;
    const opened = layout?.islands.filter(
      ({
        content: {
          id,
          blocks: [first],
        },
      }) => {
        const { partOf, ref } = first!.members[0]!;
        return justOpened && ref.namespace && (id === justOpened || partOf === justOpened);
      },
    );
    justOpened = undefined;
    if (opened?.length) return around(opened);
    const isWanted = ({ id }: { id: string }): boolean =>
      concerned || isNewSelector ? lit?.ids.has(id) === true : !subjectFrame && before?.has(id) === false;
    return layout?.islands.find(({ content }) => content.blocks.flatMap(objectsIn).some(isWanted));
  });
  const trouble = $derived(problem ?? (graph?.isStale ? 'Requests to the API server fail.' : undefined));

  function toggle(app: string, isOpen: boolean): void {
    justOpened = app;
    choices.set(app, isOpen);
  }

  $effect(() => {
    const scope = { namespace: stage.namespace, showSystem: stage.showSystem };
    if (revision !== undefined) return live.showAt(bridge, scope, { revision, isListed });
    return live.follow(bridge, { ...scope, selected: stage.inspector.selectedObject });
  });
</script>

{#if graph && layout && (graph.nodes.length > 0 || (layout.regions.length > 0 && !stage.namespace))}
  <div class={['objects', { animated: graph.nodes.length <= MAX_ANIMATED }]} aria-busy={live.isLoading}>
    <Viewport
      label="Objects and their relations"
      {size}
      content={layout}
      maxScale={clamp(size.width / NATURAL_WIDTH, 1.1, MAX_SCALE)}
      minScale={layout.isFolded && !isCompact && !subjectFrame ? LEGIBLE_SCALE : undefined}
      frames={fitsWhole ? undefined : subjectFrame}
      follows={followed}
      overflowScale={isCompact ? COMPACT.scale : 1}
      bind:this={zoom}
    >
      <svg class="view-layer" aria-hidden="true">
        <marker
          id="object-arrow"
          markerWidth="6"
          markerHeight="7"
          refX="5.5"
          refY="3.5"
          orient="auto"
          markerUnits="userSpaceOnUse"
        >
          <path d="M0 0.5L6 3.5L0 6.5Z" fill="context-stroke" />
        </marker>
        <marker id="object-blocked" markerWidth="14" markerHeight="14" refX="13" refY="7" markerUnits="userSpaceOnUse">
          <circle cx="7" cy="7" r="6" fill="var(--bad)" />
          <path d="M4 7h6" stroke="var(--paper)" stroke-width="1.8" stroke-linecap="round" />
        </marker>
      </svg>
      {#each layout.regions as region (region.title)}<RegionFrame {region} />{/each}
      {#each layout.islands as island (island.content.id)}
        <IslandView {island} {colors} {lit} newest={live.newest} ontoggle={toggle} />
      {/each}
      <Arrows connectors={layout.crossings} />
    </Viewport>
    <LabelBar {matches} ondismiss={() => (dismissedCommand = matches?.command)} />
    {#if trouble && explainStale}<p class="view-notice" role="status">
        {trouble} Objects are shown as last reported.
      </p>{/if}
  </div>
{:else}
  <div class="empty" aria-busy={live.isLoading} role="status">
    {#if trouble}
      <strong>The objects could not be loaded</strong>
      <span>{trouble}</span>
    {:else if graph}
      <Boxes size={28} strokeWidth={1.25} />
      <strong>{stage.namespace ? `No objects in ${stage.namespace}` : 'No objects yet'}</strong>
      <span>Pods, Deployments and Services appear here as you create them, with the links between them.</span>
    {:else}
      <span>Loading objects…</span>
    {/if}
  </div>
{/if}

<style>
  .objects {
    --view-ground: var(--map-ground);
    position: absolute;
    inset: 0;
  }
  /* Of a large graph, only the islands in view are laid out and painted. */
  .objects:not(.animated) :global(.island) {
    content-visibility: auto;
    overflow-clip-margin: 12px;
  }
  .view-notice {
    position: absolute;
    inset: auto 0 0;
  }
  .empty {
    display: grid;
    justify-items: center;
    gap: 6px;
    max-width: 320px;
    margin: auto;
    padding-bottom: 24px;
    color: var(--muted);
    font-size: var(--size-2);
    text-align: center;
  }
  strong {
    color: var(--ink);
    font-size: var(--size-3);
    font-weight: 600;
  }
  @media (prefers-reduced-motion: no-preference) {
    .animated :global(:is(.region, .island, .object-card, .view-item, .view-layer > path, .content:not(.manual))) {
      transition: 220ms ease-out;
      transition-property: left, top, width, height, d, transform;
    }
  }
</style>
