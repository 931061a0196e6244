const TYPED_IN = '.xterm, .cm-editor, textarea, input:not([type=checkbox], [type=radio], [type=range])';
const LINE_ENDING_CONTROL_KEYS = ['c', 'd', 'u'];

/** Whether the learner is typing after this key. Undefined: the key changes nothing. */
function isTypingAfter({ key, ctrlKey, metaKey }: KeyboardEvent, field: Element): boolean | undefined {
  const isShortcut = ctrlKey || metaKey;
  const isEditor = field.matches('.cm-editor');
  if (key === 'Enter') return isEditor && !isShortcut;
  if (!isShortcut) return key.length === 1 || undefined;
  return !isEditor && LINE_ENDING_CONTROL_KEYS.includes(key) ? false : undefined;
}

/**
 * Typing lasts until the line is sent, the file is applied or the focus leaves, however long the learner thinks between
 * two keys. Returns what stops the watch.
 */
export function watchTyping(onChange: (isTyping: boolean) => void): () => void {
  const watching = new AbortController();
  const options = { capture: true, signal: watching.signal };
  const onInput = (event: Event): void => {
    const field = event.target instanceof Element && event.target.closest(TYPED_IN);
    if (!field) return;
    const isTyping = event instanceof KeyboardEvent ? isTypingAfter(event, field) : true;
    if (isTyping !== undefined) onChange(isTyping);
  };
  let isPressed = false;
  let hasLeft = false;
  // A pane that moved between the press and the release would lose the click.
  const endIfLeft = (): void => {
    if (!hasLeft || isPressed) return;
    hasLeft = false;
    onChange(false);
  };
  const onLeave = (): void => {
    hasLeft = true;
    // Removing a focused element fires this in the middle of rendering.
    queueMicrotask(endIfLeft);
  };
  const onRelease = (): void => {
    isPressed = false;
    endIfLeft();
  };
  window.addEventListener('keydown', onInput, options);
  window.addEventListener('paste', onInput, options);
  window.addEventListener('focusout', onLeave, options);
  window.addEventListener('pointerdown', () => (isPressed = true), options);
  window.addEventListener('pointerup', onRelease, options);
  window.addEventListener('pointercancel', onRelease, options);
  return () => watching.abort();
}
