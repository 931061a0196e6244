// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { returnsFocus, workIn } from './focus.ts';

const COMMAND = '<code data-command="kubectl">command</code>';
const QUESTION = '<div class="question"><button>answer</button></div>';
const step = (html: string): string => `<section id="step-two" aria-current="step">${html}</section>`;

test.each([
  ['command', `<section><code data-command="lab">earlier</code></section>${step(`<button>file</button>${COMMAND}`)}`],
  ['answer', step(COMMAND + QUESTION)],
  ['start', step(`${COMMAND}<p class="start"><button>start</button></p>`)],
  ['guess', `<div data-predicts="step-two"><button>guess</button></div>${step(COMMAND)}`],
  ['command', `<div data-predicts="step-three"><button>guess</button></div>${step(COMMAND)}`],
  ['only text', step('only text')],
  ['complete', `${COMMAND}<p data-chapter-end>complete</p>`],
  ['quiz', '<fieldset data-unanswered><button>quiz</button></fieldset><p data-chapter-end>complete</p>'],
  ['next', '<footer><p data-chapter-end>complete</p><button class="due">next</button></footer>'],
  ['next', '<footer><button class="primary">next</button></footer>'],
  [undefined, '<footer><button class="primary" disabled>playing</button></footer>'],
])('the work goes on at %s', (expected, html) => {
  document.body.innerHTML = html;
  expect(workIn(document.body)?.textContent).toBe(expected);
});

test.each([
  { isInside: true, isOpenerGone: false, expected: 'opener' },
  { isInside: true, isOpenerGone: true, expected: 'elsewhere' },
  { isInside: false, isOpenerGone: false, expected: 'elsewhere' },
])('a panel that closes leaves the focus in a useful place: %o', async ({ isInside, isOpenerGone, expected }) => {
  document.body.innerHTML = '<input id="opener"><input id="elsewhere"><aside><input id="inside"></aside>';
  const [opener, elsewhere, inside] = document.querySelectorAll('input');
  const panel = document.querySelector('aside')!;
  opener!.focus();
  const detach = returnsFocus(() => elsewhere!.focus())(panel);
  (isInside ? inside : elsewhere)!.focus();
  if (isOpenerGone) opener!.remove();
  panel.remove();
  detach();
  await Promise.resolve();
  await vi.waitFor(() => expect(document.activeElement?.id).toBe(expected));
});
