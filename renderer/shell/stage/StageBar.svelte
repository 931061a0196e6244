<script lang="ts" module>
  import type { StageTab } from '../../state/stage.svelte.ts';

  export interface TabEntry {
    readonly id: StageTab;
    readonly label: string;
  }
  export interface PanelEntry {
    readonly id: string;
    readonly label: string;
  }
</script>

<script lang="ts">
  import Maximize2 from '@lucide/svelte/icons/maximize-2';
  import Minimize2 from '@lucide/svelte/icons/minimize-2';
  import PanelRight from '@lucide/svelte/icons/panel-right';
  import type { Snippet } from 'svelte';
  import { useControls } from '../../state/calm-start.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';

  interface Props {
    tabs: readonly TabEntry[];
    panels: readonly PanelEntry[];
    /** The inspector leaves no room for a side panel. */
    isPanelHidden: boolean;
    maximized: boolean;
    onmaximize: () => void;
    /** More controls. */
    children: Snippet;
  }
  let { tabs, panels, isPanelHidden, maximized, onmaximize, children }: Props = $props();
  const shows = useControls();
  const { stage } = $derived.by(useSession());

  const isOpen = (panel: string): boolean => stage.tab === 'architecture' && stage.panel === panel && !isPanelHidden;

  function togglePanel(panel: string): void {
    stage.panel = isOpen(panel) ? undefined : panel;
    stage.tab = 'architecture';
    if (isPanelHidden) stage.select(undefined);
  }

  function moveBetweenTabs(event: KeyboardEvent, index: number): void {
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    stage.tab = tabs.at(target % tabs.length)!.id;
    document.getElementById(`stage-tab-${stage.tab}`)?.focus();
  }
</script>

<div class="bar">
  {#if tabs.length === 1}
    <span class="only-view" id="stage-tab-{stage.tab}">{tabs[0]!.label}</span>
  {:else}
    <div class="tabs" role="tablist" aria-label="Views">
      {#each tabs as { id, label }, index (id)}
        <button
          id="stage-tab-{id}"
          role="tab"
          aria-selected={stage.tab === id}
          aria-controls="stage-view"
          tabindex={stage.tab === id ? 0 : -1}
          onclick={() => (stage.tab = id)}
          onkeydown={(event) => moveBetweenTabs(event, index)}
        >
          {label}
        </button>
      {/each}
    </div>
  {/if}
  <div class="actions" class:optional={isPanelHidden}>{@render children()}</div>
  <div class="actions">
    {#each panels as { id, label } (id)}
      <Button kind="quiet" title={label} pressed={isOpen(id)} onclick={() => togglePanel(id)}>
        <PanelRight size={14} />
        <span class:optional={isPanelHidden}>{label}</span>
      </Button>
    {/each}
  </div>
  {#if shows('tools') || maximized}
    <div class="actions" class:optional={isPanelHidden}>
      <Button kind="quiet" title="Fill the window with this view (F9)" pressed={maximized} onclick={onmaximize}>
        {#if maximized}<Minimize2 size={13} />{:else}<Maximize2 size={13} />{/if}
      </Button>
    </div>
  {/if}
</div>

<style>
  .bar {
    container: stage-bar / inline-size;
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 2px;
    padding: 0 8px 0 4px;
    border-bottom: 1px solid var(--hairline);
  }
  .tabs {
    display: flex;
    margin-right: auto;
  }
  .only-view {
    margin-right: auto;
    padding: 0 8px;
    font-size: var(--size-2);
    font-weight: 550;
    line-height: 33px;
  }
  [role='tab'] {
    position: relative;
    height: 33px;
    padding: 0 8px;
    border: 0;
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 550;
    outline-offset: -4px;
  }
  [role='tab']:hover,
  [role='tab'][aria-selected='true'] {
    color: var(--ink);
  }
  [aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 8px -1px;
    border-top: 2px solid var(--accent);
  }
  .actions {
    display: flex;
    gap: 2px;
  }
  @container stage-bar (width < 480px) {
    .optional {
      display: none;
    }
    [aria-selected='true']::after {
      inset-inline: 4px;
    }
    [role='tab'] {
      padding: 0 4px;
    }
  }
  @container diagram (height < 340px) {
    [role='tab'] {
      height: 28px;
    }
    .actions > :global(button[type]) {
      min-height: 24px;
    }
  }
</style>
