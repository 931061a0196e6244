<script lang="ts">
  import { Pane, PaneGroup, PaneResizer } from 'paneforge';
  import { tick, untrack, type Snippet } from 'svelte';
  import type { Settings } from '../../../app/contracts/ipc/index.ts';
  import type { LeadPane } from '../../../app/contracts/lab/view.ts';
  import { useTerminals } from '../../features/terminal/terminals.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { arrange, BAND_HEIGHT, leaderAmong, panesBesideMap } from './arrangement.ts';
  import { watchTyping } from './typing.ts';

  /** The map, the editor and the terminal, one above the other. One of them leads. */
  interface Props {
    map: Snippet | undefined;
    editor: Snippet;
    terminal: Snippet;
    offered: readonly LeadPane[];
    maximized: string | undefined;
    layout: Settings['layout'];
    ondrag: (sizeKey: string, percentages: number[]) => void;
  }
  const { map, editor, terminal, offered, maximized, layout, ondrag }: Props = $props();
  const { stage } = $derived.by(useSession());
  const terminals = useTerminals();

  const TITLE_BAR_HEIGHT = 40;
  /** The window's height decides, so that a notice or a banner folds nothing. */
  let windowHeight = $state(innerHeight);
  let upperPane = $state<ReturnType<typeof Pane>>();
  let isLaidOut = $state(false);
  let isArranging = false;

  const hasMap = $derived(offered.includes('map'));
  const leader = $derived(leaderAmong(offered, stage.room.leader));
  const height = $derived(windowHeight - TITLE_BAR_HEIGHT);
  const { isFolded } = $derived(stage.room);
  const { mapHeight, upperPercent, sizeKey } = $derived(arrange(leader, height, layout, isFolded));
  const firstPercent = untrack(() => upperPercent);
  const isTerminalAlone = $derived(maximized === 'terminal' || (leader === 'terminal' && !hasMap));
  const isBandAlone = $derived(leader === 'terminal' && isFolded);

  function onLayoutChange(percentages: number[]): void {
    if (isLaidOut && !isArranging) ondrag(sizeKey, percentages);
    isLaidOut = true;
  }

  /** What had the focus may have gone with its pane. */
  async function keepFocus(): Promise<void> {
    const focused = document.activeElement;
    await tick();
    if (focused?.isConnected === false && document.activeElement === document.body) terminals.focus();
  }

  $effect.pre(() => stage.room.report({ type: 'surroundings', hasMap, fitsMapAbove: panesBesideMap(height) }));
  $effect.pre(() => {
    if (leader !== 'editor') void keepFocus();
    else untrack(() => stage.usedControls.add('editor'));
  });
  $effect(() => {
    const percent = upperPercent;
    if (!isLaidOut) return;
    isArranging = true;
    untrack(() => upperPane?.resize(percent));
    isArranging = false;
  });
  $effect(() => watchTyping((isTyping) => stage.room.report({ type: 'surroundings', isTyping })));
</script>

<svelte:window bind:innerHeight={windowHeight} />

<div class={['work', { 'with-editor': leader === 'editor' }]} style:--band-height="{BAND_HEIGHT}px">
  <PaneGroup direction="vertical" {onLayoutChange}>
    <Pane
      class={['stack', { 'band-alone': isBandAlone }]}
      defaultSize={firstPercent}
      minSize={20}
      hidden={isTerminalAlone}
      bind:this={upperPane}
    >
      <div
        class={['pane-content', { 'above-editor': leader === 'editor' }]}
        style:--map-height="{mapHeight}px"
        tabindex="-1"
        hidden={!hasMap}
      >
        {@render map?.()}
      </div>
      {#if leader === 'editor'}<div class="pane-content" tabindex="-1">{@render editor()}</div>{/if}
    </Pane>
    <PaneResizer
      class="resizer horizontal"
      aria-label="Height of the {leader === 'editor' ? 'editor' : 'diagram'}"
      hidden={!!maximized || isTerminalAlone || isBandAlone}
    />
    <Pane class="stack terminal-pane" defaultSize={100 - firstPercent} minSize={10} hidden={maximized === 'diagram'}>
      <div class="pane-content" tabindex="-1">{@render terminal()}</div>
    </Pane>
  </PaneGroup>
</div>

<style>
  .work {
    height: 100%;
  }
  /* Under a notice the terminal overhangs, and its focus would scroll the map's toolbar away. */
  .work > :global([data-pane-group]) {
    overflow: clip !important;
  }
  .work :global(.band-alone) {
    /* paneforge sets the share inline. */
    flex: 0 0 calc(var(--band-height) + 1px) !important;
    border-bottom: 1px solid var(--hairline);
  }
  .work div.pane-content.above-editor {
    flex: 0 0 min(var(--map-height) + 1px, 50%);
    border-bottom: 1px solid var(--hairline);
  }
  /* A notice takes its room from the terminal alone, so that the map holds still. */
  /* A :has() on .work would restyle the map and the terminal whenever a row is printed. */
  @media (height >= 640px) {
    .work:not(.with-editor) :global(.terminal-pane) {
      --yielded: min(var(--notices-height, 0px), 56px);
      margin-bottom: calc(-1 * var(--yielded));
    }
    .work :global(.terminal-pane > .pane-content) {
      margin-bottom: var(--yielded, 0);
    }
  }
</style>
