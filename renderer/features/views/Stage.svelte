<script lang="ts">
  import { bridge } from '../../bridge/bridge.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { stage } from '../../state/stage.svelte.ts';
  import EditorTab from '../editor/EditorTab.svelte';
  import Inspector from '../inspector/Inspector.svelte';
  import { JOURNEY_PANEL, JourneyState } from '../journey/journey.svelte.ts';
  import JourneyPanel from '../journey/JourneyPanel.svelte';
  import { PreviewState } from '../preview/preview.svelte.ts';
  import PreviewTab from '../preview/PreviewTab.svelte';
  import Timeline from '../timeline/Timeline.svelte';
  import ClusterViews from './ClusterViews.svelte';
  import StageBar, { type PanelEntry, type TabEntry } from './StageBar.svelte';

  let { app, maximized, onmaximize }: { app: AppState; maximized: boolean; onmaximize: () => void } = $props();

  const TABS: readonly TabEntry[] = [
    { id: 'architecture', label: 'Architecture' },
    { id: 'objects', label: 'Objects' },
    { id: 'editor', label: 'Editor' },
    { id: 'preview', label: 'Preview' },
  ];
  /** Side panels of the Architecture view. Each gets a toggle in the bar. */
  const PANELS: readonly PanelEntry[] = [{ id: JOURNEY_PANEL, label: 'Journey' }];
  /** In a narrower stage, the inspector takes the side panel's place. As in JourneyPanel.svelte. */
  const WIDTH_FOR_BOTH = 1200;
  let width = $state(0);
  const isPanelHidden = $derived(stage.selection !== undefined && width < WIDTH_FOR_BOTH);
  const preview = new PreviewState();
  const journeys = new JourneyState(bridge);
  $effect(() => journeys.connect());
</script>

<div class="stage">
  <div class="row outer" bind:clientWidth={width}>
    <div class="column">
      <StageBar tabs={TABS} panels={PANELS} {isPanelHidden} {maximized} {onmaximize} />
      <div class="row" id="stage-view" role="tabpanel" aria-labelledby="stage-tab-{stage.tab}">
        {#if stage.tab === 'architecture' || stage.tab === 'objects'}<ClusterViews {app} />{/if}
        {#if stage.tab === 'editor'}<EditorTab fontSize={app.settings.terminalFontSize} />{/if}
        {#if stage.tab === 'preview'}<PreviewTab {preview} />{/if}
        {#if journeys.isOpen}<JourneyPanel {journeys} />{/if}
      </div>
      <Timeline {app} {journeys} />
    </div>
    <Inspector {app} />
  </div>
</div>

<style>
  .stage,
  .column,
  .row {
    position: relative;
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .stage,
  .column {
    flex-direction: column;
    height: 100%;
  }
  .outer {
    container: diagram / size;
  }
</style>
