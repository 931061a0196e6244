import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WarmUp } from './warm-up.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function requestsAfter(act: (warmUp: WarmUp) => void) {
  const scopes: string[] = [];
  act(new WarmUp((scope) => Promise.resolve(void scopes.push(scope))));
  await vi.runAllTimersAsync();
  return scopes;
}

test('on Home, the last workspace comes first, and then the usual cluster', async () => {
  expect(await requestsAfter((warmUp) => warmUp.schedule({ isUrgent: false }))).toEqual(['last', 'usual', 'all']);
});

test('a learner who never stays on Home gets the same', async () => {
  const scopes = await requestsAfter((warmUp) => {
    warmUp.schedule({ isUrgent: false });
    warmUp.schedule({ isUrgent: true });
  });
  expect(scopes).toEqual(['last', 'usual', 'all']);
});

test('nothing is asked for after a workspace has begun to open', async () => {
  const scopes = await requestsAfter((warmUp) => {
    warmUp.schedule({ isUrgent: false });
    warmUp.cancel();
  });
  expect(scopes).toEqual([]);
});
