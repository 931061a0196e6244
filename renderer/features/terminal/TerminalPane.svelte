<script lang="ts">
  import '@xterm/xterm/css/xterm.css';
  import { onMount, tick, untrack } from 'svelte';
  import type { Settings } from '../../../app/contracts/ipc/index.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import ContextMenu from '../../ui/ContextMenu.svelte';

  import { TerminalConnection } from './connection.svelte.ts';
  import FindBar from './FindBar.svelte';
  import { followPointedNames } from './pointed-names.ts';
  import { speakOutput } from './spoken-output.ts';
  import { terminalMenu } from './terminal-menu.ts';
  import { themeOf } from './terminal.ts';
  import { useTerminals, type TerminalModel } from './terminals.svelte.ts';

  interface Props {
    model: TerminalModel;
    /** The terminals of its tab, itself included. */
    tab: readonly TerminalModel[];
    settings: Settings;
    dark: boolean;
    screenReader: boolean;
    isHostRunning: boolean;
    onpoint: (name: string | undefined) => void;
    oncommand: () => void;
    onconnection: (connection: TerminalConnection | undefined) => void;
  }
  let { model, tab, settings, dark, screenReader, isHostRunning, onpoint, oncommand, onconnection }: Props = $props();

  const terminals = useTerminals();
  const isRemote = $derived(model.isRemote);
  let element: HTMLDivElement;
  let connection = $state.raw<TerminalConnection>();

  onMount(() => {
    const opened = new TerminalConnection(
      element,
      model,
      settings.terminalFontSize,
      () => settings,
      () => terminals.holdsCommands,
      oncommand,
    );
    connection = opened;
    onconnection(opened);
    followPointedNames(opened.view.terminal, onpoint);
    // After a reset from a menu, the focus is left on the menu's button.
    if (model === terminals.active && document.activeElement?.matches('body, [aria-haspopup=menu]'))
      model.focusRequest ??= 'terminal';
    const observer = new ResizeObserver(() => opened.view.fit());
    observer.observe(element);
    return () => {
      observer.disconnect();
      onconnection(undefined);
      opened.dispose();
    };
  });

  // Runs again when the terminals' process comes back.
  $effect(() => {
    if (connection && isHostRunning) void untrack(() => connection?.join());
  });
  $effect(() => {
    void [dark, isRemote];
    if (connection) connection.view.terminal.options.theme = themeOf(element);
  });
  $effect(() => {
    if (!connection) return;
    connection.view.terminal.options.screenReaderMode = screenReader;
    const speech = screenReader ? speakOutput(connection.view.terminal) : undefined;
    return () => speech?.dispose();
  });
  $effect(() => {
    if (!connection) return;
    connection.view.terminal.options.fontSize = settings.terminalFontSize;
    connection.view.fit();
  });
  $effect(() => {
    if (!terminals.holdsCommands) untrack(() => connection?.runWaitingCommand());
  });

  $effect(() => {
    if (!connection || model.focusRequest !== 'terminal') return;
    model.focusRequest = undefined;
    if (!element.checkVisibility()) untrack(() => commands.run('pane.restore'));
    void tick().then(() => connection?.view.terminal.focus());
  });
  // Text for a node whose shell has ended logs in again.
  $effect(() => {
    if (model.pending && model.exitCode !== undefined) void untrack(() => connection?.join());
  });
  $effect(() => connection?.typePending());
  $effect(() => {
    if (connection && model.typedAhead) untrack(() => connection?.sendTypedAhead());
  });
</script>

<div
  class={[
    'pane',
    { hidden: tab !== terminals.activeTab, last: tab.at(-1) === model, remote: isRemote, beside: tab[0] !== model },
  ]}
  style:left="{(100 * tab.indexOf(model)) / tab.length}%"
  style:width="{100 / tab.length}%"
  role="region"
  aria-label={model.where.place === undefined ? model.title : `Terminal in ${model.where.place}`}
  onfocusin={() => terminals.select(model)}
>
  {#if connection && model.isFinding}<FindBar {model} search={connection.view.search} />{/if}
  <div class="frame">
    <ContextMenu
      label="Terminal actions"
      items={() => (connection ? terminalMenu(terminals, connection.view.terminal) : [])}
    >
      <div class="screen" bind:this={element}></div>
    </ContextMenu>
  </div>
</div>

<style>
  .pane {
    position: absolute;
    top: 0;
    bottom: 0;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    background: var(--paper);
  }
  /* A hidden terminal keeps its size, so that its output wraps correctly. */
  .hidden {
    visibility: hidden;
  }
  /* xterm.js takes its background from the same variable. */
  .remote {
    --paper: var(--node-paper);
    box-shadow: inset 4px 0 var(--part-kubelet);
  }
  /* The margin for TerminalTools. */
  .last {
    padding-right: 20px;
  }
  .beside {
    border-left: 1px solid var(--hairline);
  }
  .frame {
    position: relative;
    flex: 1;
  }
  .screen {
    position: absolute;
    inset: 4px 4px 2px 20px;
  }
  /* Nobody sees this field's caret, but each blink would cost several frames. */
  .screen :global(.xterm-helper-textarea) {
    caret-animation: manual;
  }
  /* xterm.js sets its size, so new rows need no layout of the window around it. */
  .screen :global(.xterm-screen) {
    contain: size layout;
  }
  .screen :global(.xterm-viewport) {
    background: none;
  }
  .screen :global(.command-mark) {
    margin-left: -14px;
    color: var(--good);
    font: 700 var(--size-2) var(--mono);
    cursor: default;
  }
  .screen :global(.command-mark::before) {
    content: '•';
  }
  .screen :global(.command-mark.failed::before) {
    content: '×';
    color: var(--bad);
  }
  /* As slim as the window's other scrollbars. */
  .screen :global(.scrollbar.vertical > .slider) {
    clip-path: inset(2px 1px 2px 9px round 2px);
  }
</style>
