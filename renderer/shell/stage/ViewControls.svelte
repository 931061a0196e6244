<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import List from '@lucide/svelte/icons/list';
  import Network from '@lucide/svelte/icons/network';
  import Route from '@lucide/svelte/icons/route';
  import Scan from '@lucide/svelte/icons/scan';
  import Shrink from '@lucide/svelte/icons/shrink';
  import SlidersHorizontal from '@lucide/svelte/icons/sliders-horizontal';
  import X from '@lucide/svelte/icons/x';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import ZoomOut from '@lucide/svelte/icons/zoom-out';
  import { Popover } from 'bits-ui';
  import { DETAIL_NAMES } from '../../../app/contracts/lab/view.ts';
  import { DETAILS } from '../../../app/shared/map/details.ts';
  import { JOURNEY_PANEL } from '../../features/journey/journey.svelte.ts';
  import { isSystemNamespace } from '../../../app/shared/namespaces.ts';
  import { useControls } from '../../state/calm-start.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Menu from '../../ui/Menu.svelte';
  import type { MenuItem } from '../../ui/menu-item.ts';
  import Select from '../../ui/Select.svelte';
  import Legend from '../../diagram/Legend.svelte';
  import { viewOptions } from '../../diagram/view-options.svelte.ts';
  import { ZOOM_STEP, type ZoomControl } from '../../diagram/Viewport.svelte';

  interface Props {
    namespaces: readonly string[];
    zoom: ZoomControl | undefined;
    /** Available to the whole toolbar. Controls that do not fit move into the popover. */
    width: number;
    isObjects: boolean;
    exports: readonly MenuItem[];
  }
  let { namespaces, zoom, width, isObjects, exports }: Props = $props();
  const shows = useControls();
  const { stage } = $derived.by(useSession());

  const ALL = '*';
  const hasRoomForLabels = $derived(width >= 660);
  const hasRoomForExport = $derived(width >= 730);
  const hasChoice = $derived(namespaces.filter((name) => !isSystemNamespace(name)).length > 1);
  const hasRoomForFilter = $derived((hasChoice && width >= 900) || (hasRoomForLabels && stage.namespace !== undefined));
  const hidesActiveFilter = $derived(!hasRoomForFilter && stage.namespace !== undefined);
  const options = $derived([
    { value: ALL, label: stage.showSystem ? 'All namespaces' : 'Your namespaces' },
    ...namespaces
      .toSorted((a, b) => Number(isSystemNamespace(a)) - Number(isSystemNamespace(b)) || a.localeCompare(b, 'en'))
      .map((name) => ({ value: name, label: name })),
  ]);
  /** The inspector covers it. */
  const isJourneyShown = $derived(stage.panel === JOURNEY_PANEL && !isObjects && !stage.inspector.selection);

  function toggleJourney(): void {
    stage.panel = isJourneyShown ? undefined : JOURNEY_PANEL;
    stage.tab = 'architecture';
    stage.inspector.select(undefined);
  }
</script>

{#snippet action(label: string, Icon: typeof X, onclick: () => void)}
  <Button kind="quiet" title={hasRoomForLabels ? undefined : label} {onclick}>
    <Icon size={13} />
    {#if hasRoomForLabels}{label}{/if}
  </Button>
{/snippet}
{#snippet filter()}
  <Select
    label="Namespace"
    {options}
    value={stage.namespace ?? ALL}
    onchange={(name) => (stage.namespace = name === ALL ? undefined : name)}
  />
{/snippet}
{#snippet zoomButtons()}
  <Button kind="quiet" title="Zoom out" disabled={!zoom} onclick={() => zoom?.zoomBy(1 / ZOOM_STEP)}>
    <ZoomOut size={14} />
  </Button>
  <Button kind="quiet" title="Zoom in" disabled={!zoom} onclick={() => zoom?.zoomBy(ZOOM_STEP)}>
    <ZoomIn size={14} />
  </Button>
  <Button kind="quiet" title="Reset zoom" disabled={!zoom} onclick={() => zoom?.fit()}><Scan size={14} /></Button>
{/snippet}

<div class="controls">
  {#if stage.focus.length > 0}{@render action('Clear highlight', X, () => stage.clearFocus())}{/if}
  {#if zoom?.isCutOff()}{@render action('Show all', Shrink, () => zoom.showAll())}{/if}
  {#if shows('journey')}
    <Button kind="quiet" title="Journey" pressed={isJourneyShown} onclick={toggleJourney}>
      <Route size={13} />{#if hasRoomForLabels}Journey{/if}
    </Button>
  {/if}
  {#if shows('tools') || viewOptions.asList}{@render tools()}{/if}
</div>

{#snippet tools()}
  {#if hasRoomForFilter}{@render filter()}{/if}
  <Menu label="Export the picture" items={exports}>
    <Download size={13} />{#if hasRoomForExport}Export{/if}
  </Menu>
  {#if !isObjects}
    <Button
      kind="quiet"
      title={viewOptions.asList ? 'Show as a picture' : 'Show as a list'}
      onclick={() => (viewOptions.asList = !viewOptions.asList)}
    >
      {#if viewOptions.asList}<Network size={14} />{:else}<List size={14} />{/if}
    </Button>
  {/if}
  <Popover.Root>
    <Popover.Trigger class="ui-trigger" title="View options and legend" aria-label="View options and legend">
      <SlidersHorizontal size={14} color={hidesActiveFilter ? 'var(--accent)' : 'currentColor'} />
    </Popover.Trigger>
    <Popover.Portal>
      <Popover.Content
        class="ui-popup"
        role="dialog"
        aria-label="View options and legend"
        align="end"
        sideOffset={4}
        collisionPadding={8}
      >
        <div class="options">
          <div class="controls">
            {#if !hasRoomForFilter}{@render filter()}{/if}
            {@render zoomButtons()}
          </div>
          <label>
            <input type="checkbox" bind:checked={stage.showSystem} />
            {isObjects ? 'System objects' : 'System Pods and background traffic'}
          </label>

          <label><input type="checkbox" bind:checked={viewOptions.nameAllPods} /> Always show Pod names</label>
          {#if !isObjects}
            <fieldset>
              <legend>Details</legend>
              {#each DETAIL_NAMES as id (id)}
                <label>
                  <input type="checkbox" checked={stage.details.includes(id)} onchange={() => stage.toggleDetail(id)} />
                  {DETAILS[id].label}
                </label>
              {/each}
            </fieldset>
          {/if}
          <Legend {isObjects} />
        </div>
      </Popover.Content>
    </Popover.Portal>
  </Popover.Root>
{/snippet}

<style>
  .controls {
    display: flex;
    flex: none;
    align-items: center;
  }
  .controls :global(.ui-trigger:not(:hover)) {
    border-color: transparent;
    background: none;
    color: var(--muted);
  }
  .options {
    width: 340px;
    padding: 6px 10px 8px;
    font-size: var(--size-2);
  }
  fieldset {
    display: grid;
    grid-template-columns: 1fr 1fr;
    margin: 8px 0 4px;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    color: var(--muted);
    font-weight: 600;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 26px;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
</style>
