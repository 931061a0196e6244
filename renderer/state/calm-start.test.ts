import { expect, test } from 'vitest';
import type { StepView } from '../../app/contracts/lab/view.ts';
import { firstControlsSetting, hiddenControls } from './calm-start.ts';

const UNTOUCHED = { stepsDone: 0, stepsSkipped: 0 };
const FIRST = { ...UNTOUCHED, hides: ['replay', 'views', 'editor', 'layers'] } as const;
const STEPS: readonly Partial<StepView>[] = [
  {},
  { reveals: ['replay'] },
  { view: 'preview' },
  { overlays: ['traffic'] },
];

const stepsAt = (current: number, closed: StepView['state'] = 'done') =>
  STEPS.map((step, index) => ({ ...step, state: index < current ? closed : 'open', isActive: index === current }));

test.each([
  [0, ['replay', 'views', 'editor', 'layers']],
  [1, ['views', 'editor', 'layers']],
  [2, ['editor', 'layers']],
  [3, ['editor']],
  [4, ['editor']],
])('after %i steps, done or skipped, %j are hidden', (current, hidden) => {
  expect(hiddenControls(FIRST, stepsAt(current), [FIRST])).toEqual(hidden);
  expect(hiddenControls(FIRST, stepsAt(current, 'skipped'), [FIRST])).toEqual(hidden);
});

test('resuming an earlier step takes nothing away', () => {
  const steps = stepsAt(2).with(0, { state: 'open', isActive: true });
  expect(hiddenControls(FIRST, steps, [FIRST])).toEqual(['editor', 'layers']);
});

test('a chapter that hides nothing has the full window, also as the first one opened', () => {
  expect(hiddenControls(UNTOUCHED, stepsAt(0), [FIRST, UNTOUCHED])).toEqual([]);
});

test('controls met in another chapter stay, once a step is done there', () => {
  const second = { ...UNTOUCHED, hides: ['layers'] } as const;
  expect(hiddenControls(FIRST, stepsAt(0), [FIRST, second])).toEqual(FIRST.hides);
  expect(hiddenControls(FIRST, stepsAt(0), [FIRST, { ...second, stepsDone: 1 }])).toEqual(['layers']);
});

test('only a first start is calm', () => {
  expect(firstControlsSetting({ chapter: undefined }, [FIRST])).toBe('gradual');
  expect(firstControlsSetting({ chapter: 'playground-1' }, [FIRST])).toBe('all');
  expect(firstControlsSetting({ chapter: undefined }, [{ ...FIRST, stepsSkipped: 1 }])).toBe('all');
});
