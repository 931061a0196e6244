<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { inNextFrame } from '../../diagram/next-frame.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CommandHelpBar from './CommandHelpBar.svelte';
  import type { TerminalConnection } from './connection.svelte.ts';
  import { NO_OUTPUT, type CommandOutput } from './last-output.ts';
  import OutputReader from './OutputReader.svelte';
  import { terminalCommands } from './terminal-commands.ts';
  import type { TerminalEditor } from './terminal-editor.ts';
  import TerminalBanners from './TerminalBanners.svelte';
  import TerminalBar from './TerminalBar.svelte';
  import TerminalPane from './TerminalPane.svelte';
  import TerminalTools from './TerminalTools.svelte';
  import { useTerminals, type TerminalModel } from './terminals.svelte.ts';

  interface Props {
    app: Pick<AppState, 'settings' | 'dark' | 'screenReader' | 'hosts' | 'clusterId' | 'chapter'>;
    editor: TerminalEditor;
    workspace: string;
    folder?: string;
    examConditions?: boolean;
  }
  let { app, editor, workspace, folder, examConditions }: Props = $props();
  const terminals = useTerminals();
  const { stage } = $derived.by(useSession());
  const connections = new SvelteMap<TerminalModel, TerminalConnection>();
  const isHostRunning = $derived(app.hosts.some(({ name, state }) => name === 'terminal' && state === 'running'));
  const identity = $derived([workspace, folder, examConditions, app.clusterId].join('\n'));
  const isEntered = $derived(terminals.where?.workspace === workspace && terminals.where.cluster === app.clusterId);

  /** A row's height, as a multiple of the text's size. */
  const ROW_HEIGHT = 1.55;
  /** Longer output is mostly something else than the error. */
  const LONGEST_ERROR_ROWS = 30;
  const active = $derived(terminals.active && connections.get(terminals.active));
  const fit = $derived(active?.outputFit ?? NO_OUTPUT);
  let height = $state(0);
  let reading = $state.raw<CommandOutput>();
  const point = (name: string | undefined): void => void (stage.pointedName = name);

  function toggleReading(): void {
    if (reading) stage.room.report({ type: 'show-all-closed' });
    reading = reading ? undefined : active?.lastOutput.read();
    if (!reading) returnToPrompt();
    else if (fit.rowsAbove > 0) stage.room.report({ type: 'show-all' });
  }

  function returnToPrompt(): void {
    reading = undefined;
    active?.view.terminal.focus();
  }

  function reportCommand({ isRemote }: TerminalModel): void {
    stage.room.report({ type: 'command-sent' });
    if (isRemote) stage.room.report({ type: 'on-machine' });
  }

  const isFullScreen = $derived(terminals.activeTab?.some((model) => connections.get(model)?.isFullScreen) ?? false);
  $effect(() => stage.room.report({ type: isFullScreen ? 'full-screen-started' : 'full-screen-ended' }));
  // The reader would cover the pane that has just got the room.
  $effect(() => {
    if (stage.room.leader !== 'terminal') reading = undefined;
  });

  // The reader must not cover a new command, such as the editor's Apply, or another terminal.
  $effect(() => {
    void [active, terminals.active?.pending, stage];
    reading = undefined;
  });

  function enter(): void {
    void notices.attempt(
      () => terminals.enter({ workspace, folder, examConditions, cluster: app.clusterId }),
      'The terminal could not be opened',
    );
  }

  $effect(() => {
    if (isHostRunning && identity) untrack(enter);
  });
  $effect(() => {
    void [stage.tab, stage.overlays];
    untrack(() => isEntered && terminals.saveLayout());
  });
  $effect(() => (isEntered && isHostRunning ? editor.listen() : undefined));
  $effect(() => commands.register(...terminalCommands(terminals, () => app.settings.terminalFontSize, toggleReading)));
</script>

<TerminalBar />
<!-- Above all terminals of a split: inside a narrow one, a banner would leave no room for output. -->
<div class="banners">
  {#each connections as [model, connection] (model)}
    <div hidden={!terminals.activeTab?.includes(model)}><TerminalBanners {model} {connection} /></div>
  {/each}
</div>
<div class="room" bind:clientHeight={null, inNextFrame((pixels) => (height = pixels))}>
  <div class="panes" onfocusin={({ target }) => target === active?.view.terminal.textarea && (reading = undefined)}>
    {#if isEntered}
      {#each terminals.all as model (model)}
        {const tab = $derived(terminals.tabs.find((tab) => tab.includes(model)) ?? [model])}
        <TerminalPane
          {model}
          {tab}
          settings={app.settings}
          dark={app.dark}
          screenReader={app.screenReader}
          {isHostRunning}
          onpoint={point}
          oncommand={() => reportCommand(model)}
          onconnection={(connection) => (connection ? connections.set(model, connection) : connections.delete(model))}
        />
      {/each}
      <TerminalTools fit={active?.isAtPrompt && !active.isTyping ? fit : NO_OUTPUT} />
    {:else if isHostRunning}
      <p><Button kind="quiet" onclick={enter}>Open the terminal</Button></p>
    {/if}
  </div>
  {#if isEntered}
    {#key stage}<CommandHelpBar
        {editor}
        isOn={app.settings.explainErrors !== false}
        openSteps={app.chapter?.steps.filter(({ isActive }) => isActive) ?? []}
        spareHeight={height - Math.min(fit.rows, LONGEST_ERROR_ROWS) * ROW_HEIGHT * app.settings.terminalFontSize}
      />{/key}
  {/if}
</div>
{#if reading}
  <OutputReader
    output={reading}
    fontSize={app.settings.terminalFontSize}
    onpoint={point}
    onclose={toggleReading}
    ontype={returnToPrompt}
  />
{/if}

<style>
  .banners {
    flex: none;
    max-height: 55%;
    overflow-y: auto;
  }
  .room {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  .panes {
    anchor-name: --terminals;
    position: relative;
    flex: 1;
    min-height: 0;
    isolation: isolate;
  }
  p {
    margin: 8px 12px;
  }
</style>
