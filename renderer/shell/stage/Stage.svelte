<script lang="ts">
  import { untrack } from 'svelte';
  import type { LayerName } from '../../../app/contracts/lab/view.ts';
  import { hasSeenComponents } from '../../../app/shared/map/step-picture.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { SavedColors } from '../../diagram/saved-colors.ts';
  import { controlsFor } from '../../state/calm-start.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { JOURNEY_PANEL, JourneyState } from '../../features/journey/journey.svelte.ts';
  import ActionMenu from '../../features/actions/ActionMenu.svelte';
  import { PreviewState } from '../../features/preview/preview.svelte.ts';
  import { PictureState } from '../../features/replay/picture.svelte.ts';
  import { followStepReplay } from '../../features/replay/step-replay.svelte.ts';
  import Past from '../../features/timeline/Past.svelte';
  import { visitorCommands } from '../../features/traffic/visitor-commands.ts';
  import ClusterViews from './ClusterViews.svelte';
  import { OverlayChoice } from './overlay-choice.svelte.ts';
  import { stageCommands, timeCommands } from './stage-commands.ts';
  import ViewGuard from './ViewGuard.svelte';
  import { VIEWS, type StageContext } from './views.ts';

  const { app }: { app: AppState } = $props();
  const { session } = untrack(() => app);
  const { stage } = session;

  const { bridge, cluster: firstSnapshot } = untrack(() => app);
  const workspace = $derived(app.workspaces.current);
  const keepsComponents = $derived(workspace?.kind === 'chapter' && hasSeenComponents(app.chapters));
  const choice: OverlayChoice = new OverlayChoice(
    stage,
    () => ({
      steps: app.chapter?.steps ?? [],
      isPlayground: workspace?.kind === 'playground',
      switches: app.hasSwitches,
      keepsComponents,
    }),
    () => pictures.shown.story !== undefined,
  );
  export const journeys = new JourneyState(
    bridge,
    stage,
    () => choice.hopsBetween,
    () => app.hasSwitches,
  );
  const pictures = new PictureState(bridge, journeys, firstSnapshot);
  $effect(() => {
    void stage.step.subject;
    untrack(() => choice.beginStep());
  });
  $effect(() => {
    stage.offersActions = !workspace?.examConditions && workspace?.kind !== 'exam' && workspace?.kind !== 'rep';
    stage.keepsSwitchesInView = workspace?.kind === 'playground';
  });
  // The visitors of such a playground wait for the app, and come into view with its Service.
  const hasVisitedApp = $derived(
    workspace?.switches === true && app.cluster.services.some(({ name }) => name === 'hello'),
  );
  $effect(() => void (hasVisitedApp && untrack(() => stage.drawTraffic())));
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
  const view = $derived(stage.room.isFolded ? VIEWS[0]! : VIEWS.find(({ id }) => id === stage.tab)!);

  $effect(() => journeys.connect());
  $effect(() =>
    bridge.on('command:effect', (effect) => {
      if (effect === 'request' && app.shows('layers')) stage.drawTraffic();
      // A page that was opened for an earlier step would hide what the change does.
      const step = app.chapter?.steps.find(({ isActive }) => isActive);
      if (effect === 'change' && stage.tab === 'preview' && step && step.view !== 'preview') stage.tab = 'architecture';
    }),
  );
  followStepReplay({ bridge, stage, journeys, pictures, cuts: () => app.cluster.cuts?.length ?? 0 });
  $effect(() => () => (stage.playback.looksBack = false));
  $effect(() => {
    const moment = stage.playback.wantedMoment;
    if (!moment) return;
    stage.playback.wantedMoment = undefined;
    untrack(() => (moment === 'live' ? journeys.goTo(undefined) : void journeys.open(moment)));
  });
  $effect(() => {
    stage.playback.isSlowed = pictures.shown.isSlowed === true;
    const isPlaying = journeys.isReplaying || pictures.shown.isSlowed === true;
    stage.playback.isReplaying = isPlaying && stage.tab === 'architecture' && !stage.room.isFolded;
  });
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

  // The band is always live.
  $effect(() => {
    if (!stage.room.isFolded) return;
    stage.playback.looksBack = false;
    untrack(() => journeys.goTo(undefined));
    session.rehearsal.stopWatching();
  });

  // A replay that Step began would go on hiding the cluster that runs again.
  const isPaused = $derived(app.time.paused);
  $effect(() => {
    if (!isPaused) untrack(() => journeys.goTo(undefined));
  });

  const hasOwnClock = $derived(app.cluster.provider === 'sim');
  const timeMatters = $derived(hasOwnClock && (stage.playback.looksBack || app.time.paused || app.time.speed !== 1));

  $effect(() => {
    const used = controlsFor(stage.tab, stage.overlays);
    if (stage.panel === JOURNEY_PANEL) used.push('journey');
    if (journeys.isReplaying) used.push('replay');
    if (timeMatters) used.push('time');
    for (const group of used) stage.usedControls.add(group);
  });
  $effect(() => commands.register(...stageCommands(stage, journeys, toggleOverlay)));
  // The past is shown on the map, which a scored search keeps folded.
  const lookBack = { run: toggleLookingBack, enabled: () => stage.room.search !== 'scored' };
  $effect(() =>
    hasOwnClock
      ? commands.register(...timeCommands(app, lookBack, step), ...visitorCommands(bridge, session))
      : undefined,
  );

  function toggleOverlay(overlay: LayerName): void {
    // Hops cannot be told without the components.
    if (overlay === 'components' && journeys.story) journeys.goTo(undefined);
    choice.toggle(overlay);
  }

  function step(): unknown {
    stage.room.report({ type: 'map-asked' });
    return journeys.takesStep ? journeys.step() : app.step();
  }

  function toggleLookingBack(): void {
    stage.playback.looksBack = !stage.playback.looksBack;
    if (!stage.playback.looksBack) return;
    commands.run('pane.restore');
    journeys.goTo(undefined);
    stage.room.report({ type: 'pane-chosen', pane: 'map' });
    stage.panel = undefined;
  }
</script>

<div class="stage">
  <div class={{ 'beside-past': stage.playback.looksBack }} id="stage-view" role="group" aria-label={view.label}>
    <ViewGuard><ClusterViews {context} {view} /></ViewGuard>
  </div>
  {#if stage.playback.looksBack && hasOwnClock}
    <div class="past"><Past {app} {pictures} onclose={() => (stage.playback.looksBack = false)} /></div>
  {/if}
  {#each stage.menu ? [stage.menu] : [] as menu (menu)}<ActionMenu {...menu} />{/each}
</div>

<style>
  .stage,
  #stage-view {
    position: relative;
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .stage {
    --past-width: min(300px, 45cqw);
    container: diagram / size;
    flex-direction: column;
  }
  /* The list of what going back changes stands there. */
  .beside-past {
    margin-right: var(--past-width);
  }
  .past {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 30px;
    padding: 0 12px;
    border-top: 1px solid var(--hairline);
  }
</style>
