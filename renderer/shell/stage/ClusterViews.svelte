<script lang="ts">
  import { useControls } from '../../state/calm-start.ts';

  import { settled } from '../../state/settled.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import MapView from '../../features/map/MapView.svelte';
  import RehearsalPanel from '../../features/rehearsal/RehearsalPanel.svelte';
  import RehearsalPlayer from '../../features/rehearsal/RehearsalPlayer.svelte';
  import VisitorControls from '../../features/traffic/VisitorControls.svelte';
  import { unavailableComponent } from '../../../app/shared/diagram/nodes.ts';
  import { overlaysHeldBy } from '../../../app/shared/map/held-back/filter.ts';
  import ObjectsView from '../../features/objects/ObjectsView.svelte';

  import type { Picture } from '../../features/replay/picture.svelte.ts';

  import ReplayHeader from '../../features/replay/ReplayHeader.svelte';
  import { saveJourney } from '../../features/replay/save-journey.ts';

  import { CALM_REFRESH_MS } from '../../../app/shared/map/sources.ts';
  import { live } from '../../state/live.svelte.ts';
  import AppChips from './AppChips.svelte';
  import BandNote from './BandNote.svelte';
  import { followMap } from './map-state.svelte.ts';
  import MapBar from './MapBar.svelte';
  import OverlaySwitches from './OverlaySwitches.svelte';
  import { appOutlet } from '../../diagram/export/app-outlet.ts';
  import { waysToTake } from '../../diagram/export/take-away.ts';
  import { pictureOf, slideOf } from '../../diagram/export/view-picture.ts';
  import { inNextFrame } from '../../diagram/next-frame.ts';
  import { viewOptions } from '../../diagram/view-options.svelte.ts';
  import ViewControls from './ViewControls.svelte';
  import ViewGuard from './ViewGuard.svelte';
  import ViewTabs from './ViewTabs.svelte';
  import type { StageContext, View } from './views.ts';
  import { commands, inGroup } from '../../state/commands.svelte.ts';
  import { drawnPods, summarizeApps } from '../../../app/shared/diagram/workloads.ts';
  import type { ZoomControl } from '../../diagram/zoom-control.ts';
  import '../../diagram/views.css';

  const { context, view }: { context: StageContext; view: View } = $props();
  const shows = useControls();
  const { stage, chapter } = $derived.by(useSession());

  /** With the visitors' controls in the toolbar, the namespace filter moves into its menu sooner. */
  const VISITOR_CONTROLS_WIDTH = 240;
  const STALE_NOTICE_WIDTH = 160;

  const size = $state({ width: 0, height: 0 });
  let width = $state(0);
  let element: HTMLElement;
  let zoom = $state<ZoomControl>();

  const { app, journeys, pictures, overlays, toggleOverlay } = $derived(context);
  const { bridge, dark } = $derived(app);
  const isObjects = $derived(view.id === 'objects');
  const isBand = $derived(stage.room.isFolded);
  /** The map acts out a running command, except while visitors come: their requests belong to the present. */
  let hasVisitors = $state(false);
  const actsOut = $derived(view.id === 'architecture' && !isBand && !viewOptions.asList && !hasVisitors);
  $effect(() => void (pictures.isActedOut = actsOut));
  const picture: Picture = $derived(
    actsOut || (pictures.shown.mode !== 'live' && !isBand) ? pictures.shown : { mode: 'live', cluster: app.cluster },
  );
  const { cluster, story, beat, revision, isListed } = $derived(picture);
  const concerned = $derived(
    beat ? [beat.cause, ...beat.effects].filter((one) => typeof one !== 'string') : story?.frames[story.index]?.objects,
  );
  const map = followMap(
    () => context,
    () => picture,
    () => view.id === 'architecture',
  );
  $effect(() => {
    const { traffic, switches } = map.state;
    // Visitors who still wait for a switch send no requests, so its work can be told.
    if (picture.mode === 'live') hasVisitors = traffic?.state === 'on' && !(switches && traffic.map?.obstacle);
  });
  // A change ends the drawn request. Traffic that came only for it would then hide what the step is about.
  $effect(() =>
    bridge.on('command:effect', (effect) => {
      const { traffic } = map.state;
      if (effect === 'change' && chapter && traffic?.request && traffic.state === 'off') stage.forgetTraffic();
    }),
  );
  const drawn = $derived(stage.playback.scene?.cluster ?? cluster);
  const pods = $derived(drawnPods(drawn));
  const ownerColors = settled(() => {
    const thenAndNow = drawn === app.cluster ? pods : [...drawnPods(app.cluster), ...pods];
    return context.savedColors.of(thenAndNow);
  });
  const colors = $derived(ownerColors.value);
  // The chips stand above Objects, where the map asks for no flags.
  const flagsChips = $derived(isObjects && picture.mode === 'live' && !stage.step.asksForCause);
  const { toneChanges } = $derived.by(useSession());
  const chipFlags = live(() => {
    void toneChanges;
    return flagsChips ? app.bridge.request('why:flags') : undefined;
  }, CALM_REFRESH_MS);
  const apps = $derived(summarizeApps(cluster, stage.namespace, chipFlags.value));
  const isRunning = $derived(cluster.state === 'running' || cluster.state === 'degraded');
  const unavailable = $derived(unavailableComponent(app.cluster.parts));
  const isBare = $derived(app.cluster.parts.some(({ id, absence }) => id === unavailable && absence));
  const mayBeStale = $derived(unavailable !== undefined && !isBare && cluster.nodes.length > 0 && !app.hasSwitches);
  const widthForControls = $derived(mayBeStale ? width - STALE_NOTICE_WIDTH : width);
  const emptyText = $derived.by(() => {
    if (!isRunning) return cluster.message;
    if (unavailable) return isBare ? 'There is no cluster yet' : '';
    if (!isObjects) return '';
    return stage.namespace ? `No Pods in ${stage.namespace}` : 'You have no Pods';
  });

  /** Whoever gets the picture does not know the step, so nothing in it recedes. */
  let isUndimmed = $state(false);
  async function takePicture(): Promise<SVGElement> {
    isUndimmed = picture.mode === 'live';
    return pictureOf(view.label, [await slideOf(element).finally(() => (isUndimmed = false))]);
  }
  const ways = $derived(waysToTake(appOutlet(bridge), 'cluster', takePicture));
  const animation = {
    label: 'Save as an animated picture',
    run: () => saveJourney(bridge, journeys, pictures, element),
  };

  $effect(() => {
    const shared = { keywords: 'export map image screenshot', enabled: () => !isBand && !view.page };
    return commands.register(
      ...inGroup('View', [
        { id: 'view.copy', title: 'Copy the view as a picture', run: ways.copy.run, ...shared },
        { id: 'view.save-png', title: 'Save the view as a picture (PNG)', run: ways.png.run, ...shared },
        { id: 'view.save', title: 'Save the view as a picture (SVG)', run: ways.svg.run, ...shared },
      ]),
    );
  });
</script>

{#snippet controls()}
  {#if picture.mode === 'live'}
    {#if !isObjects && shows('layers')}<OverlaySwitches
        shown={overlays}
        withheld={overlaysHeldBy(stage.step.heldBack)}
        isCompact={widthForControls < (map.state.traffic ? 860 : 680)}
        ontoggle={toggleOverlay}
      />{/if}
    {#if map.state.traffic && !stage.playback.scene}<VisitorControls
        {bridge}
        view={map.state.traffic}
        isCompact={widthForControls < 760}
      />{/if}
    {#if mayBeStale}
      <!-- The title bar names the outage, and the toolbar has no room to repeat it. -->
      <p class="view-notice" role="status" title="{unavailable} is unavailable. Objects are shown as last reported.">
        Objects may be stale
      </p>
    {/if}
    <!-- The map's cards say the same. -->
    <AppChips apps={isObjects ? apps : []} {colors} {emptyText} />
  {:else}
    <ReplayHeader {journeys} isReplay={picture.mode === 'replay'} />
  {/if}

  <ViewControls
    namespaces={cluster.namespaces ?? []}
    {zoom}
    width={map.state.traffic ? widthForControls - VISITOR_CONTROLS_WIDTH : widthForControls}
    {isObjects}
    exports={[...Object.values(ways), ...(picture.mode === 'replay' ? [animation] : [])]}
  />
{/snippet}

<div class={['views', { 'on-ground': view.id === 'architecture' }]} bind:clientWidth={width}>
  {#if !isBand}
    <div class="toolbar">
      {#if !view.page}{@render controls()}{/if}
      <ViewTabs />
    </div>
  {/if}
  <div class={['middle', { band: isBand }]}>
    <div id="stage-picture" class={['picture', { undimmed: isUndimmed }]} bind:this={element}>
      <div
        class="view"
        bind:clientWidth={null, inNextFrame((pixels) => (size.width = pixels))}
        bind:clientHeight={null, inNextFrame((pixels) => (size.height = pixels))}
      >
        {#key view}<ViewGuard>
            {#if view.page}<view.page.component {...view.page.props(context)} />
            {:else if size.width > 0 && size.height > 0}
              {#if isObjects}
                <ObjectsView
                  {bridge}
                  {colors}
                  {size}
                  {revision}
                  {isListed}
                  {concerned}
                  explainStale={!unavailable}
                  bind:zoom
                />
              {:else}
                <MapView
                  map={map.state}
                  isLive={picture.mode === 'live' && !stage.playback.scene}
                  {colors}
                  {dark}
                  {isBand}
                  {size}
                  bind:zoom
                />
              {/if}
            {/if}
          </ViewGuard>{/key}
      </div>
    </div>
    {#if isBand}<BandNote />{/if}
  </div>
  {#if !isBand && !view.page}
    <RehearsalPanel />
    {#if stage.playback.scene}<RehearsalPlayer />
    {:else if picture.mode !== 'past'}
      <MapBar
        {context}
        {picture}
        map={isObjects ? { ...map.state, overlays: [] } : map.state}
        problem={map.problem}
        {colors}
        {width}
      />
    {/if}{/if}
</div>

<style>
  .views {
    container: views / size;
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }
  .toolbar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 32px;
    padding: 0 6px 0 8px;
  }
  .on-ground {
    background: var(--map-ground);
  }
  .middle.band {
    flex: none;
    height: var(--band-height);
  }
  .view-notice {
    overflow: hidden;
    border-radius: var(--radius-s);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .middle,
  .picture,
  .view {
    position: relative;
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  @container diagram (height < 340px) {
    .toolbar {
      height: 28px;
    }
  }
  @container views (width < 560px) {
    .toolbar {
      flex-wrap: wrap;
      gap: 0 4px;
      height: auto;
      min-height: 28px;
    }
  }
</style>
