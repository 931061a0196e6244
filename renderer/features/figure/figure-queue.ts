import { tick } from 'svelte';

/** A figure counts as near within this part of a screen, which is more than one frame of ordinary scrolling. */
const NEAR_SCREENS = 0.5;
/** A window that is never idle still gets its figures. */
const IDLE_TIMEOUT_MS = 250;

/**
 * The figures of a chapter that are not drawn yet. Drawing them all would delay the chapter's prompt, so each waits
 * until it nears the view or the window is idle. The browser's scroll anchoring absorbs those above the view.
 */
export class FigureQueue {
  /** By placeholder, in the order of the text. */
  readonly #waiting = new Map<HTMLElement, () => void>();
  #isOver = false;

  /** From then on, a figure that appears is drawn at once. */
  get isOver(): boolean {
    return this.#isOver;
  }

  add(placeholder: HTMLElement, draw: () => void): () => void {
    this.#waiting.set(placeholder, draw);
    return () => void this.#waiting.delete(placeholder);
  }

  /**
   * Draws the figures near the view before the next paint.
   * @param scroll goes to the wanted place. It is repeated, because each figure moves the text below it.
   */
  async drawNear(scroller: HTMLElement, scroll?: () => void): Promise<void> {
    while (scroller.isConnected) {
      scroll?.();
      const near = [...this.#waiting.keys()].find((placeholder) => isNear(placeholder, scroller));
      if (!near) return;
      this.#draw(near);
      await tick();
    }
  }

  /** An attachment for the scroller. Both of its events come before the paint, so no placeholder is seen. */
  readonly followView = (scroller: HTMLElement): (() => void) => {
    const drawNear = (): void => void this.drawNear(scroller);
    const observer = new ResizeObserver(drawNear);
    observer.observe(scroller);
    scroller.addEventListener('scroll', drawNear);
    return () => {
      observer.disconnect();
      scroller.removeEventListener('scroll', drawNear);
    };
  };

  /** After the delay, draws one figure in each idle period. @returns a function that cancels this */
  drawRestAfter(delayMs: number): () => void {
    let idle = 0;
    const whenIdle = (): void => void (idle = requestIdleCallback(drawNext, { timeout: IDLE_TIMEOUT_MS }));
    const drawNext = (): void => {
      const [next] = this.#waiting.keys();
      if (!next) return void (this.#isOver = true);
      this.#draw(next);
      whenIdle();
    };
    const timer = setTimeout(whenIdle, delayMs);
    return () => {
      clearTimeout(timer);
      cancelIdleCallback(idle);
    };
  }

  #draw(placeholder: HTMLElement): void {
    this.#waiting.get(placeholder)?.();
    this.#waiting.delete(placeholder);
  }
}

function isNear(placeholder: HTMLElement, scroller: HTMLElement): boolean {
  const view = scroller.getBoundingClientRect();
  const { top, bottom } = placeholder.getBoundingClientRect();
  const margin = view.height * NEAR_SCREENS;
  return bottom > view.top - margin && top < view.bottom + margin;
}
