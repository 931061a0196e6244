// What xterm.js leaves to its host on each operating system.
import type { ITerminalOptions } from '@xterm/xterm';

const WORD_MOVES: Partial<Record<string, string>> = { ArrowLeft: '\x1bb', ArrowRight: '\x1bf' };

/** Option+Left and Option+Right, as a Mac's own terminal sends them. zsh would insert a part of xterm.js's sequence. */
export function macWordMove(event: KeyboardEvent, platform: string): string | undefined {
  const isOptionAlone = event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  return platform.startsWith('Mac') && event.type === 'keydown' && isOptionAlone ? WORD_MOVES[event.key] : undefined;
}

/** The bundled ConPTY rewraps the cursor's line at a resize and does not repaint it, so the window must rewrap it too. */
export function conptyOptions(buildNumber: number): ITerminalOptions {
  return { windowsPty: { backend: 'conpty', buildNumber }, reflowCursorLine: true };
}
