import type { IMarker, Terminal } from '@xterm/xterm';
import type { StageState } from '../../state/stage.svelte.ts';

/** Output is measured this long after it began, so that the pane moves once and not line by line. */
const SETTLE_MS = 150;
const ERASE_SCREEN = 2;
const ERASE_SCROLLBACK = 3;

/** Asks for room for a command's output, and gives it back after a command that needs less. Returns what ends that. */
export function askRoomForOutput(
  stage: StageState,
  terminal: Terminal,
  element: HTMLElement,
  isRunning: () => boolean,
): () => void {
  let commandLine: IMarker | undefined;
  /** Clearing the screen disposes of the marker. The output then starts at this line. */
  let clearedAt = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function measure(): void {
    timer = undefined;
    const { type, baseY, cursorY } = terminal.buffer.active;
    const pane = element.closest('.pane-content');
    const screen = element.querySelector('.xterm-screen');
    if (!commandLine || type === 'alternate' || !pane || !screen?.clientHeight) return;
    const lines = baseY + cursorY - (commandLine.isDisposed ? clearedAt : commandLine.line) + 1;
    const lineHeight = screen.clientHeight / terminal.rows;
    const wanted = Math.ceil(pane.clientHeight + (lines - terminal.rows) * lineHeight);
    if (wanted > stage.terminalRoom || !isRunning()) stage.terminalRoom = wanted;
  }

  const listeners = [
    terminal.onData((keys) => {
      if (!keys.endsWith('\r') || terminal.buffer.active.type === 'alternate') return;
      commandLine?.dispose();
      commandLine = terminal.registerMarker(0);
      clearedAt = 0;
    }),
    terminal.parser.registerCsiHandler({ final: 'J' }, ([what]) => {
      if (what === ERASE_SCREEN) clearedAt = terminal.buffer.active.baseY;
      if (what === ERASE_SCROLLBACK) clearedAt = 0;
      return false;
    }),
    terminal.onWriteParsed(() => {
      if (commandLine) timer ??= setTimeout(measure, SETTLE_MS);
    }),
  ];
  return () => {
    clearTimeout(timer);
    for (const listener of listeners) listener.dispose();
    stage.terminalRoom = 0;
  };
}
