// xterm.js's own live region is written anew with each piece of output, so a screen reader starts again from the last key.
// It also interrupts the announcer. This one gets only what is new, and waits its turn.
import type { IDisposable, Terminal } from '@xterm/xterm';

/** A screen reader that has fallen behind skips what is no longer there. */
const KEPT = 10;

/**
 * @param before what xterm.js's region held, which it adds to or clears
 * @param entered the row on which Enter was just pressed. A shell draws a pasted command once more at that moment.
 */
export function newOutput(before: string, now: string, entered = ''): string {
  const added = now.startsWith(before) ? now.slice(before.length) : now;
  const [first = '', ...rest] = added.split('\n');
  const lastWord = entered.trim().split(' ').at(-1)!;
  const isEcho = lastWord !== '' && (entered.trimEnd().endsWith(first.trim()) || first.trimEnd().endsWith(lastWord));
  return (isEcho ? rest.join('\n') : added).trim();
}

/** Call it while the terminal is in its screen reader mode. */
export function speakOutput(terminal: Terminal): IDisposable | undefined {
  const source = terminal.element?.querySelector('.live-region');
  if (!source) return undefined;
  const region = document.createElement('div');
  region.className = 'visually-hidden';
  region.ariaLive = 'polite';
  source.ariaLive = 'off';
  source.ariaHidden = 'true';
  source.after(region);

  let before = '';
  let isInUse = false;
  let entered: string | undefined;
  const keys = terminal.onKey(({ key }) => {
    const buffer = terminal.buffer.active;
    isInUse = true;
    before = '';
    entered = key === '\r' ? buffer.getLine(buffer.baseY + buffer.cursorY)?.translateToString(true) : undefined;
  });
  const observer = new MutationObserver(() => {
    const now = source.textContent;
    const text = newOutput(before, now, entered);
    before = now;
    if (now.includes('\n')) entered = undefined;
    // The first prompt would talk over a question that has the focus.
    isInUse ||= document.activeElement === terminal.textarea;
    if (text === '' || !isInUse) return;
    region.append(Object.assign(document.createElement('p'), { textContent: text }));
    if (region.childElementCount > KEPT) region.firstElementChild?.remove();
  });
  observer.observe(source, { childList: true });
  return {
    dispose() {
      keys.dispose();
      observer.disconnect();
      region.remove();
    },
  };
}
