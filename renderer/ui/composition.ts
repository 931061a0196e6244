// While an input method composes a word, Enter, Escape, the arrows and F6 to F10 are its keys and not the page's.

/** What Windows calls every such key. macOS and Linux can report the key's own name. */
export const COMPOSING_KEY = 'Process';

/**
 * Gives these keys that name everywhere, so that no handler needs a check of its own. Stopping the event instead would
 * hide it from the terminal and the editor, which follow a composition by it. Call this before anything else listens.
 */
export function leaveKeysToInputMethod(page: GlobalEventHandlers): void {
  const rename = (event: KeyboardEvent): void => {
    if (event.isComposing) Object.defineProperty(event, 'key', { value: COMPOSING_KEY });
  };
  page.addEventListener('keydown', rename, { capture: true });
}
