<script lang="ts">
  import { Pane, PaneGroup, PaneResizer } from 'paneforge';
  import { tick, untrack, type Snippet } from 'svelte';
  import type { Settings } from '../../app/contracts/ipc/index.ts';
  import type { LeadPane } from '../../app/contracts/lab/view.ts';
  import { commands } from '../state/commands.svelte.ts';
  import { WORK_SHORTCUT, workIn } from '../ui/focus.ts';
  import { PANE_KEYS } from '../ui/pane-keys.ts';
  import { useSession } from '../workspace/session.svelte.ts';
  import { leaderAmong } from './frame/arrangement.ts';
  import FoldSwitch from './frame/FoldSwitch.svelte';
  import { lessonPercent } from './frame/lesson-width.ts';
  import SidePane from './frame/SidePane.svelte';
  import WorkArea from './frame/WorkArea.svelte';

  type PaneName = (typeof PANE_KEYS)[string];

  interface Props {
    chapter: Snippet;
    /** The inspector or the Journey, while one is open. */
    details?: Snippet | undefined;
    /** The side pane has a task, which stays in sight above the details. */
    hasTask?: boolean;
    map?: Snippet;
    editor: Snippet;
    terminal: Snippet;
    offered: readonly LeadPane[];
    layout: Settings['layout'];
    onlayout: (changed: Settings['layout']) => void;
    /** The pane that fills the window. The others are hidden and keep their state. */
    maximized?: PaneName | undefined;
  }
  let {
    chapter,
    details,
    hasTask = true,
    map,
    editor,
    terminal,
    offered,
    layout,
    onlayout,
    maximized = $bindable(),
  }: Props = $props();
  const { stage } = $derived.by(useSession());

  const PANE_TITLES = { chapter: 'side pane', diagram: 'map or editor', terminal: 'terminal' };
  const SAVE_DELAY_MS = 250;
  const left = untrack(() => lessonPercent(innerWidth, layout));
  let sidePane = $state<ReturnType<typeof Pane>>();
  let sizes = $state.raw(untrack(() => $state.snapshot(layout)));
  let saveTimer: ReturnType<typeof setTimeout> | undefined;
  let hiddenFocus: HTMLElement | undefined;
  let root = $state<HTMLElement>();

  function remember(group: string, percentages: number[]): void {
    const rounded = percentages.map((size) => Math.round(size * 10) / 10);
    if (String(rounded) === String(sizes[group])) return;
    sizes = { ...sizes, [group]: rounded };
    clearTimeout(saveTimer);
    saveTimer = setTimeout(() => onlayout(sizes), SAVE_DELAY_MS);
  }

  /** Until it is dragged, the width follows the window and is not saved. */
  function rememberWidth(percentages: number[]): void {
    if (Math.abs(percentages[0]! - lessonPercent(innerWidth, sizes)) > 0.05) remember('columns', percentages);
  }

  /** Tab stays inside a terminal, so this is the keyboard's way out of it. */
  function focusPane(offset: number, { keepsScroll = false } = {}): void {
    const panes = [...(root?.querySelectorAll<HTMLElement>('.pane-content') ?? [])].filter((pane) =>
      pane.checkVisibility(),
    );
    const current = panes.findIndex((pane) => pane.contains(document.activeElement));
    focusInside(panes.at((current + offset) % panes.length), { keepsScroll });
  }

  function focusInside(pane: HTMLElement | undefined, { keepsScroll = false } = {}): void {
    const inputs = [...(pane?.querySelectorAll<HTMLElement>('.xterm-helper-textarea, .cm-content') ?? [])];
    const typedIn = inputs.find((input) => input.checkVisibility({ visibilityProperty: true }));
    const work = !keepsScroll && pane?.matches('.text') ? workIn(pane) : undefined;
    (typedIn ?? work ?? pane?.querySelector<HTMLElement>('.viewport') ?? pane)?.focus({ preventScroll: true });
    // The whole step if it fits, and in any case the control.
    work?.closest('section')?.scrollIntoView({ block: 'nearest' });
    work?.scrollIntoView({ block: 'nearest' });
  }

  async function switchWork(): Promise<void> {
    if (!document.activeElement?.closest('.xterm')) return commands.run('terminal.focus');
    maximized = undefined;
    await tick();
    const side = [...(root?.querySelectorAll<HTMLElement>('.side-pane .pane-content') ?? [])];
    const shown = side.find((pane) => pane.checkVisibility());
    if (shown) focusInside(shown);
    else focusPane(1);
  }

  /** A control loses the focus when its pane is hidden, and gets it back with the pane. */
  async function maximize(pane: PaneName | undefined): Promise<void> {
    const focused = (maximized && hiddenFocus) || document.activeElement;
    hiddenFocus = undefined;
    if (pane === 'diagram' && leaderAmong(offered, stage.room.leader) === 'terminal')
      stage.room.report({
        type: 'pane-chosen',
        pane: offered.includes('map') && !stage.room.search ? 'map' : 'editor',
      });
    maximized = pane;
    await tick();
    if (!(focused instanceof HTMLElement) || !focused.isConnected) return;
    hiddenFocus = focused.checkVisibility() ? undefined : focused;
    if (hiddenFocus) focusPane(1, { keepsScroll: true });
    else focused.focus({ preventScroll: true });
  }

  $effect(() =>
    commands.register(
      {
        id: 'pane.work',
        title: 'Go to the terminal, or from there to the step',
        group: 'View',
        shortcut: WORK_SHORTCUT,
        run: switchWork,
      },
      { id: 'pane.next', title: 'Focus the next pane', group: 'View', shortcut: 'F6', run: () => focusPane(1) },
      {
        id: 'pane.previous',
        title: 'Focus the previous pane',
        group: 'View',
        shortcut: 'Shift+F6',
        run: () => focusPane(-1),
      },
      {
        id: 'pane.restore',
        title: 'Show all panes',
        group: 'View',
        enabled: () => maximized !== undefined,
        run: () => (maximized = undefined),
      },
      ...Object.entries(PANE_KEYS).map(([shortcut, pane]) => ({
        id: `pane.${pane}`,
        title: `Maximize or restore the ${PANE_TITLES[pane]}`,
        group: 'View',
        shortcut,
        enabled: () => pane !== 'diagram' || offered.length > 1,
        run: () => maximize(maximized === pane ? undefined : pane),
      })),
    ),
  );

  /** A side pane without a task can be folded away. Its size is then saved as 0. */
  const isFolded = $derived(!hasTask && sizes['introduction']?.[0] === 0);
  const isSideHidden = $derived(maximized ? maximized !== 'chapter' : isFolded);
  /** Over a map that has the window's width, the details lie on top. */
  const isFloating = $derived(isSideHidden && maximized !== 'terminal' && details !== undefined);
</script>

<svelte:window onresize={() => sidePane?.resize(lessonPercent(innerWidth, sizes))} />

<div class={['panes', { 'has-rail': isFolded && !maximized }]} bind:this={root}>
  {#if !hasTask && !maximized && (isFolded || !details)}
    <FoldSwitch {isFolded} ontoggle={() => remember('introduction', isFolded ? [] : [0])} />
  {/if}
  <PaneGroup direction="horizontal" onLayoutChange={rememberWidth}>
    <Pane
      bind:this={sidePane}
      class={['stack side-pane', { floating: isFloating }]}
      defaultSize={left}
      minSize={18}
      hidden={isSideHidden && !isFloating}
    >
      <SidePane text={chapter} {details} keepsText={hasTask && !isFloating} />
    </Pane>
    <PaneResizer class="resizer vertical" aria-label="Width of the side pane" hidden={!!maximized || isFolded} />
    <Pane defaultSize={100 - left} minSize={30} hidden={maximized === 'chapter'}>
      <WorkArea {map} {editor} {terminal} {offered} {maximized} layout={sizes} ondrag={remember} />
    </Pane>
  </PaneGroup>
</div>

<style>
  .panes {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  .has-rail {
    padding-left: 36px;
  }
  .panes :global(.side-pane) {
    /* In a wide pane the text keeps its measure and stands in the middle. */
    --gutter: max(clamp(16px, 5%, 32px), (100% - 680px) / 2);
    min-width: min(240px, 40%);
  }
  .panes :global(.floating) {
    position: absolute;
    z-index: 6;
    inset: 40px 8px 48px auto;
    width: 400px;
    border: 1px solid var(--edge);
    border-radius: var(--radius-l);
  }
  .panes :global(.stack) {
    display: flex;
    flex-direction: column;
  }
  @media (width < 1000px) {
    .panes :global(.side-pane) {
      --gutter: max(12px, (100% - 620px) / 2);
      --size-5: 19px;
      --size-4: 16px;
    }
  }
  .panes :global(.pane-content) {
    position: relative;
    display: flex;
    flex-direction: column;
    flex: var(--share, 1) 1 0;
    min-width: 0;
    min-height: 0;
    outline: none;
  }
  .panes :global(:is(.stack, .pane-content)[hidden]) {
    display: none;
  }
  .panes :global(.pane-content:focus-visible::after) {
    content: '';
    position: absolute;
    z-index: 5;
    inset: 0;
    border: 2px solid var(--accent);
    pointer-events: none;
  }
  .panes :global(.resizer) {
    position: relative;
    background: var(--hairline);
  }
  .panes :global(.resizer.vertical) {
    width: 1px;
  }
  .panes :global(.resizer.horizontal) {
    height: 1px;
  }
  .panes :global(.resizer::after) {
    content: '';
    position: absolute;
    z-index: 3;
    inset: -4px 0;
  }
  .panes :global(.resizer.vertical::after) {
    inset: 0 -4px;
  }
  .panes :global(.resizer:hover),
  .panes :global(.resizer[data-active]) {
    background: var(--accent);
  }
</style>
