// When the reader has arrived at a step's card.

/** The learner gets to see what the last step did before the next one changes anything. */
export const RESULT_STAYS_MS = 2_500;
/** A reader who does nothing is still looking at it, or reading what the text says about it. */
const RESULT_STAYS_UNDISTURBED_MS = 10_000;
/** The finished card folds, which can pull the next one into view without the reader's doing. */
const FOLDING_MS = 500;
const COMMAND = '.command, [data-command]';

/** Calls `onChange` with whether the card is in view, from `delayMs` on, until `signal` aborts. */
function watchCard(
  card: () => Element,
  delayMs: number,
  signal: AbortSignal,
  onChange: (isInView: boolean) => void,
): void {
  const observer = new IntersectionObserver((entries) => onChange(entries.at(-1)!.isIntersecting), { threshold: 0.3 });
  const timer = setTimeout(() => observer.observe(card()), delayMs);
  signal.addEventListener('abort', () => {
    clearTimeout(timer);
    observer.disconnect();
  });
}

/** Calls `arrive` once, when the card is in view. Returns what cancels it. */
export function whenInView(card: () => Element, delayMs: number, arrive: () => void): () => void {
  const watching = new AbortController();
  watchCard(card, delayMs, watching.signal, (isInView) => {
    if (!isInView) return;
    watching.abort();
    arrive();
  });
  return () => watching.abort();
}

/** Like `whenInView`, after the last step's result has stayed for as long as the reader seems to look at it. */
export function whenResultWasSeen(card: () => Element, arrive: () => void): () => void {
  const since = performance.now();
  const listening = new AbortController();
  let cancel = whenInView(card, RESULT_STAYS_UNDISTURBED_MS, onArrival);

  function onArrival(): void {
    listening.abort();
    arrive();
  }
  function onEvent(event: Event): void {
    const stayedMs = performance.now() - since;
    const isInText = event.target instanceof Element && event.target.closest('article')?.contains(card());
    const isFolding = event.type === 'scroll' && stayedMs < FOLDING_MS;
    const goesOn = isInText ? !isFolding : event instanceof KeyboardEvent && startsCommand(event);
    if (!goesOn) return;
    listening.abort();
    cancel();
    cancel = whenInView(card, Math.max(0, RESULT_STAYS_MS - stayedMs), arrive);
  }

  for (const type of ['scroll', 'click', 'keydown'])
    document.addEventListener(type, onEvent, { signal: listening.signal, capture: true, passive: true });
  return () => {
    listening.abort();
    cancel();
  };
}

/** A step's card, and the commands in the text between it and the card before. */
function workOf(card: Element): Element[] {
  const all = [...(card.closest('article')?.querySelectorAll(`[id^="step-"], ${COMMAND}`) ?? [])];
  const upToCard = all.slice(0, all.indexOf(card));
  const lastInEarlierStep = upToCard.findLastIndex((element) => element.closest('[id^="step-"]') !== null);
  return [...upToCard.slice(lastInEarlierStep + 1), card];
}

function isOnScreen(element: Element): boolean {
  const box = element.getBoundingClientRect();
  const pane = element.closest('.scroller')?.getBoundingClientRect();
  return pane !== undefined && box.bottom > pane.top && box.top < pane.bottom;
}

interface Acts {
  readonly countsTyping: boolean;
  /** The controls whose click does not count. */
  readonly except?: string;
}

/**
 * Calls `act` once, when the learner clicks in the card or on one of its commands, or types in the terminal with one
 * of those in view. Returns what cancels it.
 */
export function whenLearnerActs(card: () => Element, act: () => void, { countsTyping, except }: Acts): () => void {
  const watching = new AbortController();
  const options = { signal: watching.signal, capture: true, passive: true };
  const actOnce = (): void => {
    watching.abort();
    act();
  };
  function onClick({ target }: Event): void {
    if (!(target instanceof Element) || (except && target.closest(except))) return;
    if (workOf(card()).some((work) => work.contains(target))) actOnce();
  }
  function onKey(event: KeyboardEvent): void {
    if (countsTyping && startsCommand(event) && workOf(card()).some(isOnScreen)) actOnce();
  }
  document.addEventListener('click', onClick, options);
  document.addEventListener('keydown', onKey, options);
  return () => watching.abort();
}

/**
 * Calls `arrive` once, when the reader scrolls to the card. A card that is in view anyway proves nothing. Returns what
 * cancels it.
 */
export function whenReaderMovesTo(card: () => Element, arrive: () => void): () => void {
  const watching = new AbortController();
  let wasInView: boolean | undefined;
  watchCard(card, FOLDING_MS, watching.signal, (isInView) => {
    if (isInView && wasInView === false) {
      watching.abort();
      arrive();
    }
    wasInView = isInView;
  });
  return () => watching.abort();
}

/** Ctrl+C only ends the watch with which the learner finished the last step. */
function startsCommand({ target, key, ctrlKey }: KeyboardEvent): boolean {
  const isText = key === 'Enter' || (key.length === 1 && !ctrlKey);
  return isText && target instanceof Element && target.closest('.xterm') !== null;
}
