import { expect, it, vi } from 'vitest';
import { FakeBridge } from './fake.ts';
import { pushesOf } from './shared-pushes.ts';

it('serves all listeners of a channel from one subscription, which ends with the last', () => {
  const source = new FakeBridge();
  const [first, second] = [vi.fn(), vi.fn()];
  const stopFirst = pushesOf(source).on('stand-ins:changed', first);
  const stopSecond = pushesOf(source).on('stand-ins:changed', second);
  expect(source.listenerCount('stand-ins:changed')).toBe(1);
  source.push('stand-ins:changed', ['web']);
  stopFirst();
  stopFirst();
  source.push('stand-ins:changed', []);
  expect(first.mock.calls).toEqual([[['web']]]);
  expect(second.mock.calls).toEqual([[['web']], [[]]]);
  stopSecond();
  expect(source.listenerCount('stand-ins:changed')).toBe(0);
});
