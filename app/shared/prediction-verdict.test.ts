import { expect, test } from 'vitest';
import { verdictOn } from './prediction-verdict.ts';

const choice = { options: ['Nothing', 'Pods run'], right: 'Nothing' };
const BLOCK = { type: 'predict', id: 'a', step: 'runtime', html: '', answer: '', choice } as const;

test.each([
  [{}, undefined],
  [{ a: 'Nothing' }, 'right'],
  [{ a: 'Pods run' }, 'wrong'],
  [{ a: 'Pods run', 'a/early': '' }, 'wrong'],
  [{ a: 'Pods run', 'a/early': 'kubelet' }, 'open'],
  [{ a: 'Nothing', 'a/early': 'kubelet' }, 'right'],
  [{ a: 'an option of an earlier release' }, undefined],
])('the verdict on %j is %s', (predictions, tone) => {
  expect(verdictOn(BLOCK, predictions)?.tone).toBe(tone);
});
