<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import CircleHelp from '@lucide/svelte/icons/circle-help';
  import Moon from '@lucide/svelte/icons/moon';
  import Search from '@lucide/svelte/icons/search';
  import Settings from '@lucide/svelte/icons/settings';
  import Sun from '@lucide/svelte/icons/sun';
  import type { LeadPane } from '../../app/contracts/lab/view.ts';
  import { KUBERNETES_MINOR } from '../../app/contracts/kubernetes.ts';
  import ClusterChooser from '../features/clusters/ClusterChooser.svelte';
  import { LimitNotice } from '../features/not-simulated/not-simulated.ts';
  import TimeControls from '../features/timeline/TimeControls.svelte';
  import type { AppState } from '../state/app.svelte.ts';
  import { commands, WORKSPACE_GROUP } from '../state/commands.svelte.ts';
  import Keys from '../ui/Keys.svelte';
  import Logo from '../ui/Logo.svelte';
  import Menu from '../ui/Menu.svelte';
  import { isMac, keyCaps } from '../ui/shortcuts.ts';
  import Tooltip from '../ui/Tooltip.svelte';
  import ClusterStatus from './frame/ClusterStatus.svelte';
  import LeadSwitch from './frame/LeadSwitch.svelte';
  import type { Screen } from './screen.ts';
  import { PALETTE_SHORTCUT } from './shell-commands.ts';

  let { app, screen, offered }: { app: AppState; screen: Screen['name'] | 'reader'; offered: readonly LeadPane[] } =
    $props();
  const ABOUT_EXAM = `This task has its own simulated Kubernetes ${KUBERNETES_MINOR} cluster. Reach a node with ssh NODE.`;
  const hasPanes = $derived(screen === 'workbench' || screen === 'exam');
  const hasMap = $derived(hasPanes && offered.includes('map'));
  const hasClock = $derived(hasMap && app.workspaces.isLive && app.cluster.provider === 'sim' && app.shows('time'));
  const whyNoMap = $derived(screen === 'exam' ? ABOUT_EXAM : 'The map returns when this rep ends');
  const hidesState = $derived(app.session.stage.step.heldBack.includes('clues'));
  const discreetText = $derived(hasMap ? (hidesState ? 'No status until you name the fault' : undefined) : whyNoMap);
  const restorePanes = $derived(commands.find('pane.restore')?.run);
  const workspace = $derived(app.workspaces.atHome || screen === 'reader' ? undefined : app.workspaces.current);
  const title = $derived(workspace?.title);
  const items = $derived(
    commands.available
      .filter(({ group }) => group === WORKSPACE_GROUP)
      .map(({ title: label, run }) => ({ label, run })),
  );
  const tools = $derived([
    { command: 'theme', label: app.dark ? 'Light theme' : 'Dark theme', Icon: app.dark ? Sun : Moon },
    ...(app.exams.running ? [] : [{ command: 'reference', label: 'Reference', Icon: BookOpen }]),
    { command: 'help', label: 'Help', Icon: CircleHelp },
    { command: 'settings', label: 'Settings', Icon: Settings },
  ]);

  // Elsewhere the cluster chooser listens, and offers kind.
  const isSimulatorOnly = $derived(workspace?.isSimulatorOnly);
  $effect(() => (isSimulatorOnly ? new LimitNotice().listen(app.bridge) : undefined));
</script>

<svelte:head><title>{workspace ? `${workspace.title} – Orrery` : 'Orrery'}</title></svelte:head>

<header class={{ 'has-panes': hasPanes }}>
  <div class="place">
    {#if app.workspaces.atHome && screen !== 'reader'}
      <span class="brand"><Logo />Orrery</span>
    {:else}
      <button type="button" class="ui-trigger home" onclick={() => commands.run('home')}><Logo />Home</button>
    {/if}
    {#if workspace}
      <span class="slash"></span>
      {#if app.shows('tools')}<Menu label="Workspace: {title}" align="start" {items}>
          <span class="title">{title}</span><ChevronDown size={13} />
        </Menu>{:else}<span class="title plain">{title}</span>{/if}
    {/if}
  </div>
  {#if hasPanes}
    <LeadSwitch
      {offered}
      pinned={app.settings.pinnedPane ?? 'none'}
      onpin={(pinnedPane) => app.change({ pinnedPane })}
    />
    {#if restorePanes}<button type="button" class="ui-trigger restore" onclick={restorePanes}>
        Show all panes
      </button>{/if}
    <ClusterStatus
      bridge={app.bridge}
      cluster={app.cluster}
      hosts={app.hosts}
      paused={app.time.paused}
      isLive={app.workspaces.isLive}
      switches={app.hasSwitches}
      {discreetText}
    />
  {/if}
  {#if hasClock}
    <div class="clock" role="group" aria-label="Cluster time">
      <TimeControls
        {app}
        looksBack={app.session.stage.playback.looksBack}
        canLookBack={app.cluster.state !== 'starting' && app.session.stage.room.search !== 'scored'}
      />
    </div>
  {/if}
  <!-- On Home too while a real cluster is in use, because the next chapter opens on it. -->
  {#if (workspace && !workspace.isSimulatorOnly) || app.clusterId !== 'sim'}<ClusterChooser
      {app}
      doubt={hasPanes ? app.terminals.clusterDoubt : undefined}
    />{/if}
  <button
    type="button"
    class={['ui-trigger palette', { outlined: !hasPanes }]}
    title="Commands ({keyCaps(PALETTE_SHORTCUT, isMac()).join('+')})"
    aria-label={hasPanes ? 'Commands' : undefined}
    onclick={() => commands.run('palette')}
  >
    <Search size={hasPanes ? 15 : 13} />{#if !hasPanes}<span>Commands <Keys shortcut={PALETTE_SHORTCUT} /></span>{/if}
  </button>
  {#if app.shows('tools')}
    {#each tools as { command, label, Icon } (command)}
      <Tooltip text={label}>
        {#snippet children(props)}
          <button {...props} type="button" class="ui-trigger" aria-label={label} onclick={() => commands.run(command)}>
            <Icon size={15} />
          </button>
        {/snippet}
      </Tooltip>
    {/each}
  {/if}
</header>

<style>
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 40px;
    padding: 0 12px;
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  button {
    flex: none;
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    padding-left: 7px;
    font-size: var(--size-3);
    font-weight: 650;
    letter-spacing: -0.01em;
  }
  .home {
    gap: 8px;
    color: var(--muted);
  }
  .slash {
    height: 16px;
    margin: 0 2px;
    border-left: 1px solid var(--edge);
    rotate: 18deg;
  }
  .title {
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
  }
  .place,
  .clock {
    display: flex;
    flex: none;
    align-items: center;
  }
  .place {
    flex: 1;
    gap: 4px;
    min-width: 0;
  }
  .has-panes {
    gap: 0;
  }
  /* The switch keeps its place from chapter to chapter. */
  .has-panes .place {
    flex: 0 1 calc(30vw - 4px);
    padding-right: 8px;
  }
  .restore {
    margin-left: 8px;
    color: var(--accent);
  }
  .palette.outlined {
    margin: 0 6px;
    color: var(--muted);
    font-weight: 400;
  }
  .palette span {
    display: flex;
    gap: 16px;
  }
  @media (width < 1100px) {
    header .palette.outlined {
      margin: 0;
      padding: 0 7px;
    }
    .palette span {
      display: none;
    }
  }
  .plain {
    padding: 0 8px;
    font-size: var(--size-2);
  }
  /* As at 200 % zoom. What does not fit gets a second row. */
  @media (width < 800px) {
    .has-panes {
      flex-wrap: wrap;
      height: auto;
      padding: 0 4px;
    }
    .has-panes .place {
      flex: 1 0 124px;
      height: 39px;
      padding-right: 0;
    }
  }
</style>
