/** After this pause, an unfinished line was meant for the screen on which it was typed. */
const LINE_PAUSE_MS = 2_000;
const OWN_KEYBOARD = 'input, textarea, select, [contenteditable], [role=dialog], [role=menu]';

function characterOf(event: KeyboardEvent): string | undefined {
  const isShortcut = (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph');
  return [...event.key].length === 1 && !isShortcut ? event.key : undefined;
}

/**
 * What the learner types while a workspace opens. Screens, fields and the focus all change meanwhile, so it follows the
 * keys of the whole window. If the start of a line were lost, the rest could be another command.
 */
export class TypeAhead {
  text = $state('');
  isCatching = $state(false);
  /** Shows the text once the workspace's panes are there. It takes the keys if it can, for pasting and composing. */
  field: HTMLTextAreaElement | undefined;
  /** Typed since the last click or Enter, wherever it went. An opening can begin in the middle of it. */
  #line = '';
  #lastKeyAt = 0;
  /** What had the focus when the opening began, such as Home's search. The learner has left it. */
  #origin: Element | null = null;
  #choice: AbortSignal | undefined;
  readonly #latestChoice: () => AbortSignal;

  constructor(latestChoice: () => AbortSignal) {
    this.#latestChoice = latestChoice;
  }

  begin(now = performance.now()): void {
    if (now - this.#lastKeyAt > LINE_PAUSE_MS) this.#line = '';
    this.text = this.#line;
    this.isCatching = true;
    this.#origin = document.activeElement;
    this.#choice = this.#latestChoice();
  }

  /** @returns all that was typed for the workspace that the learner chose last */
  end(): string {
    this.#followChoice();
    const { text } = this;
    this.text = '';
    this.isCatching = false;
    return text;
  }

  noteClick(): void {
    this.#line = '';
    this.#origin = null;
  }

  /** Call it before the key reaches its target. */
  noteKey(event: KeyboardEvent): void {
    this.#followChoice();
    const target = event.target as Element;
    const isElsewhere = target !== this.field && target !== this.#origin && target.closest(OWN_KEYBOARD) !== null;
    if (this.isCatching && !isElsewhere && !event.defaultPrevented) this.#catch(event);

    const character = characterOf(event);
    this.#lastKeyAt = event.timeStamp;
    if (character !== undefined) this.#line = (this.#line + character).trimStart();
    else if (event.key === 'Backspace') this.#line = this.#line.slice(0, -1);
    else if (/^(Enter|Tab|Escape|.)$/.test(event.key)) this.#line = '';
  }

  #followChoice(): void {
    if (this.isCatching && this.#choice?.aborted) this.begin();
  }

  #catch(event: KeyboardEvent): void {
    const { key } = event;
    const character = characterOf(event);
    const isPaste = character === undefined && key.toLowerCase() === 'v';
    // Until a line has begun, Space, Enter and Tab keep their usual meaning.
    if (this.text === '' && !character?.trim() && !isPaste && key !== 'Dead') return;
    if (event.ctrlKey && key === 'c') return void (this.text = '');
    // Tab cannot complete yet, and must not send the rest of the line elsewhere.
    if (key === 'Tab' && !event.shiftKey) return event.preventDefault();
    if (character === undefined && !isPaste && !/^(Enter|Backspace|Dead)$/.test(key)) return;

    // A character goes to whatever has the focus after its keydown.
    this.field?.focus();
    if (this.field === document.activeElement) return;
    event.preventDefault();
    event.stopPropagation();
    if (key === 'Backspace') this.text = this.text.slice(0, -1);
    else this.text += key === 'Enter' ? '\n' : (character ?? '');
  }
}
