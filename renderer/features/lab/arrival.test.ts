// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RESULT_STAYS_MS, whenResultWasSeen } from './arrival.ts';

/** A real observer reports once when it starts to observe. */
class AlwaysInView {
  observe: () => void;
  disconnect = vi.fn();
  constructor(report: (entries: object[]) => void) {
    this.observe = () => report([{ isIntersecting: true }]);
  }
}

const arrive = vi.fn();
const find = (selector: string) => document.querySelector(selector)!;
let cancel: () => void;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubGlobal('IntersectionObserver', AlwaysInView);
  document.body.innerHTML = '<article><section></section></article><div class="xterm"></div><svg></svg>';
  arrive.mockClear();
  cancel = whenResultWasSeen(() => find('section'), arrive);
});
afterEach(() => {
  cancel();
  document.body.replaceChildren();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it('keeps the result while the card folds and the reader looks at the map', () => {
  find('article').dispatchEvent(new Event('scroll'));
  find('svg').dispatchEvent(new Event('click'));
  find('.xterm').dispatchEvent(new KeyboardEvent('keydown', { key: 'c', ctrlKey: true }));
  vi.advanceTimersByTime(9_000);
  expect(arrive).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  expect(arrive).toHaveBeenCalledOnce();
});

it.each([
  ['article', new Event('scroll')],
  ['section', new Event('click')],
  ['.xterm', new KeyboardEvent('keydown', { key: 'k' })],
])('goes on sooner, and once, when the reader acts in %s', (selector, event) => {
  vi.advanceTimersByTime(1_000);
  find(selector).dispatchEvent(event);
  vi.advanceTimersByTime(RESULT_STAYS_MS - 1_001);
  expect(arrive).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(arrive).toHaveBeenCalledOnce();
  vi.runAllTimers();
  expect(arrive).toHaveBeenCalledOnce();
});
