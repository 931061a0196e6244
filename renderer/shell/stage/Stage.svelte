<script lang="ts">
  import Columns2 from '@lucide/svelte/icons/columns-2';
  import { untrack } from 'svelte';
  import type { LayerName } from '../../../app/contracts/lab/view.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { SavedColors } from '../../diagram/saved-colors.ts';
  import { controlsFor } from '../../state/calm-start.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Inspector from '../../features/inspector/Inspector.svelte';
  import { JOURNEY_PANEL, JourneyState } from '../../features/journey/journey.svelte.ts';
  import ActionMenu from '../../features/actions/ActionMenu.svelte';
  import { PreviewState } from '../../features/preview/preview.svelte.ts';
  import { PictureState } from '../../features/replay/picture.svelte.ts';
  import { followStepReplay } from '../../features/replay/step-replay.svelte.ts';
  import TimeControls from '../../features/timeline/TimeControls.svelte';
  import Timeline from '../../features/timeline/Timeline.svelte';
  import ClusterViews from './ClusterViews.svelte';
  import { OverlayChoice } from './overlay-choice.svelte.ts';
  import { stageCommands, timeCommands } from './stage-commands.ts';
  import StageBar, { type PanelEntry } from './StageBar.svelte';
  import ViewGuard from './ViewGuard.svelte';
  import { VIEWS, type StageContext } from './views.ts';

  const { app, maximized, onmaximize }: { app: AppState; maximized: boolean; onmaximize: () => void } = $props();
  const { stage } = untrack(() => app.session);

  /** Side panels of the Architecture view. Each gets a toggle in the bar. */
  const PANELS: readonly PanelEntry[] = [{ id: JOURNEY_PANEL, label: 'Journey' }];
  /** In a narrower stage, the inspector takes the side panel's place. As in JourneyPanel.svelte. */
  const WIDTH_FOR_BOTH = 1200;
  /** A narrower stage has no room for the diagram beside the editor. */
  const WIDTH_FOR_BESIDE = 880;
  let width = $state(0);
  let looksBack = $state(false);
  const isPanelHidden = $derived(stage.selection !== undefined && width < WIDTH_FOR_BOTH);

  const { bridge, cluster: firstSnapshot } = untrack(() => app);
  const workspace = $derived(app.workspaces.current);
  const choice: OverlayChoice = new OverlayChoice(
    stage,
    () => ({ steps: app.chapter?.steps ?? [], isPlayground: workspace?.kind === 'playground' }),
    () => pictures.shown.story !== undefined,
  );
  const journeys = new JourneyState(bridge, stage, () => choice.hopsBetween);
  const pictures = new PictureState(bridge, journeys, firstSnapshot);
  // A step about a component draws it, whatever was chosen for the step before.
  $effect(() => {
    void stage.subject;
    if (untrack(() => stage.wantsComponents) === false) stage.wantsComponents = undefined;
  });
  $effect(() => {
    stage.offersActions = !workspace?.examConditions && workspace?.kind !== 'exam' && workspace?.kind !== 'rep';
  });
  const preview = new PreviewState();
  const savedColors = new SavedColors(localStorage);
  const context: StageContext = $derived({
    app,
    journeys,
    pictures,
    preview,
    savedColors,
    overlays: choice.shown,
    taught: choice.taught,
    toggleOverlay,
  });
  const view = $derived(VIEWS.find(({ id }) => id === stage.tab) ?? VIEWS[0]!);
  const viewProps = $derived(view.props(context));

  // A saved layout may name a view that this version does not have.
  $effect(() => {
    if (stage.tab !== view.id) stage.tab = view.id;
  });
  $effect(() => journeys.connect());
  followStepReplay({ bridge, stage, journeys, pictures });
  $effect(() => {
    const moment = stage.wantedMoment;
    if (!moment) return;
    stage.wantedMoment = undefined;
    untrack(() => (moment === 'live' ? journeys.goTo(undefined) : void journeys.open(moment)));
  });
  $effect(
    () =>
      void (stage.isReplaying =
        (journeys.isPlaying || pictures.shown.isSlowed === true) && stage.tab === 'architecture'),
  );
  $effect(() => {
    const present = app.cluster;
    untrack(() => void pictures.follow(present));
  });
  $effect(() => {
    void [journeys.journey, journeys.showsHops];
    untrack(() => pictures.narrate());
  });
  $effect(() => {
    const { story, beat, isReplaying } = journeys;
    const { moment } = pictures;
    untrack(() => void pictures.hold(isReplaying ? { story, beat } : undefined, moment));
  });

  /** The learner's choice. Without one, a laptop gives a challenge's or a task's files the whole width. */
  let wantsBeside = $state<boolean>();
  const prefersBeside = $derived(
    width >= WIDTH_FOR_BOTH || workspace?.kind === 'chapter' || workspace?.kind === 'playground',
  );
  let diagram = $state<'architecture' | 'objects'>('architecture');

  const fitsBeside = $derived(stage.tab === 'editor' && width >= WIDTH_FOR_BESIDE);
  const isBeside = $derived(fitsBeside && !isPanelHidden && (wantsBeside ?? prefersBeside));
  $effect(() => {
    if (stage.tab === 'architecture' || stage.tab === 'objects') diagram = stage.tab;
  });

  // A replay that Step began would go on hiding the cluster that runs again.
  const isPaused = $derived(app.time.paused);
  $effect(() => {
    if (!isPaused) untrack(() => journeys.goTo(undefined));
  });

  const hasOwnClock = $derived(app.cluster.provider === 'sim');
  const timeMatters = $derived(hasOwnClock && (looksBack || app.time.paused || app.time.speed !== 1));

  const tabs = $derived(VIEWS.filter(({ id }) => controlsFor(id).every((group) => app.shows(group))));
  $effect(() => {
    const used = controlsFor(stage.tab, stage.overlays);
    if (stage.panel === JOURNEY_PANEL) used.push('journey');
    if (journeys.isReplaying) used.push('replay');
    if (timeMatters) used.push('time');
    for (const group of used) stage.usedControls.add(group);
  });
  $effect(() => commands.register(...stageCommands(stage, journeys, toggleOverlay)));
  $effect(() => (hasOwnClock ? commands.register(...timeCommands(app, toggleLookingBack)) : undefined));

  function toggleOverlay(overlay: LayerName): void {
    // Hops cannot be told without the components.
    if (overlay === 'components' && journeys.story) journeys.goTo(undefined);
    choice.toggle(overlay);
  }

  function toggleLookingBack(): void {
    looksBack = !looksBack;
    if (!looksBack) return;
    journeys.goTo(undefined);

    stage.panel = undefined;
    if (width < WIDTH_FOR_BOTH) stage.select(undefined);
  }
</script>

<div class="stage">
  <div class="row outer" bind:clientWidth={width}>
    <div class="column">
      <StageBar {tabs} panels={app.shows('journey') ? PANELS : []} {isPanelHidden} {maximized} {onmaximize}>
        {#if fitsBeside}
          <Button
            kind="quiet"
            title="Show the map beside the editor"
            pressed={isBeside}
            onclick={() => (wantsBeside = !isBeside)}
          >
            <Columns2 size={14} /> Map
          </Button>
        {/if}
        {#if hasOwnClock && app.shows('time')}
          <TimeControls
            time={app.time}
            {looksBack}
            canLookBack={app.cluster.state !== 'starting'}
            onchange={(change) => app.setTime(change)}
            onlookback={toggleLookingBack}
          />
        {/if}
      </StageBar>
      <div
        class="row"
        class:beside-past={looksBack}
        id="stage-view"
        role={tabs.length > 1 ? 'tabpanel' : 'group'}
        aria-labelledby="stage-tab-{stage.tab}"
      >
        <div class="row">
          {#key view.component}<ViewGuard><view.component {...viewProps} /></ViewGuard>{/key}
        </div>
        {#if isBeside}<div class="row beside">
            <ViewGuard><ClusterViews {context} view={diagram} /></ViewGuard>
          </div>{/if}
      </div>
      {#if timeMatters}<Timeline {app} {journeys} {pictures} bind:looksBack />{/if}
    </div>
    <Inspector {app} />
    {#each stage.menu ? [stage.menu] : [] as menu (menu)}<ActionMenu {...menu} />{/each}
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
  .column {
    --past-width: min(300px, 45cqw);
  }
  /* The list of what going back changes stands there. */
  .beside-past {
    margin-right: var(--past-width);
  }
  .beside {
    border-left: 1px solid var(--hairline);
  }
</style>
