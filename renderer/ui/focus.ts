// Where the keyboard's focus goes, so that it follows the work.

/** It leads from the terminal to the current step, and from anywhere else to the terminal. */
export const WORK_SHORTCUT = 'Ctrl+`';

/** Within a step, rep, situation or task, by precedence. */
const WORK = [
  '.start button',
  '.question :is(input:not([readonly]), button:not([aria-disabled=true]))',
  'fieldset:not(:has(:checked)) input',
  '[data-command], .command .verbs > :last-child',
  'footer .primary',
];

/** The control at which the learner goes on in this pane: an open prediction, the answer, or the first command. */
export function workIn(pane: Element): HTMLElement | undefined {
  const step = pane.querySelector<HTMLElement>('section[aria-current=step]');
  const end = pane.querySelector<HTMLElement>('[data-chapter-end]');
  const prediction = step && pane.querySelector<HTMLElement>(`[data-predicts="${step.id}"] :is(input, button)`);
  if (prediction ?? end) return prediction ?? end ?? undefined;
  const controls = WORK.flatMap((selector) => [...(step ?? pane).querySelectorAll<HTMLElement>(selector)]);
  return controls.find((control) => !control.matches(':disabled')) ?? step ?? undefined;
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
