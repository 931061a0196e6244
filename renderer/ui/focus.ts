// Where the keyboard's focus goes, so that it follows the work.

/** It leads from the terminal to the current step, and from anywhere else to the terminal. */
export const WORK_SHORTCUT = 'Mod+Shift+X';

/** Within a step, rep, situation or task, by precedence. */
const WORK = [
  '.start button',
  '.question :is(input:not([readonly]), button:not([aria-disabled=true]))',
  'fieldset:not(:has(:checked)) input',
  '[data-command], .command .verbs > :last-child',
  'footer .primary',
];

/** In a chapter whose steps are all closed, by precedence. */
const AFTER_THE_STEPS = ['[data-unanswered] button', 'footer .due', '[data-chapter-end]'];

/** The control at which the learner goes on in this pane: an open prediction, the answer, the first command, or the way on. */
export function workIn(pane: Element): HTMLElement | undefined {
  const step = pane.querySelector<HTMLElement>('section[aria-current=step]');
  const prediction = step && pane.querySelector<HTMLElement>(`[data-predicts="${step.id}"] :is(input, button)`);
  if (prediction) return prediction;
  const selectors = pane.querySelector('[data-chapter-end]') ? AFTER_THE_STEPS : WORK;
  const controls = selectors.flatMap((selector) => [...(step ?? pane).querySelectorAll<HTMLElement>(selector)]);
  return controls.find((control) => !control.matches(':disabled')) ?? step ?? undefined;
}

/** A screen reader's arrow keys go on from the caret, which otherwise stays where removed text has left it. */
export function focusWithCaret(element: HTMLElement | null | undefined): void {
  if (!element) return;
  getSelection()?.collapse(element.closest('label') ?? element.querySelector('h2') ?? element);
  element.focus({ preventScroll: true });
}

/**
 * An attachment for a panel. If it closes with the focus inside, the focus returns to where it was when the panel opened.
 * @param otherwise moves the focus when that place is gone
 */
export function returnsFocus(otherwise: () => void): (panel: HTMLElement) => () => void {
  return (panel) => {
    const opener = document.activeElement;
    let hasFocus = false;
    const note = ({ target }: Event): void => void (hasFocus = panel.contains(target as Node));
    document.addEventListener('focusin', note);
    return () => {
      document.removeEventListener('focusin', note);
      // Moving the focus in the middle of rendering would change state there.
      queueMicrotask(() => {
        if (!hasFocus || document.activeElement !== document.body) return;
        if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
        if (document.activeElement === document.body) otherwise();
      });
    };
  };
}
