import { expect, test } from 'vitest';
import { VirtualClock } from '../../../base/clock/index.ts';
import type { NetworkNamespace } from '../network.ts';
import { exchange } from './exchange.ts';

// The check for disposables that a test leaves behind judges this.
test('a query that is under way when the cluster stops leaves no timer behind', async () => {
  const clock = new VirtualClock({ start: 0, paused: true });
  const silent = { input: { read: () => new Promise(() => {}) }, output: { write() {} } };
  const network = { dial: () => Promise.resolve(silent) } as unknown as NetworkNamespace;
  void exchange(network, clock, '10.96.0.10', 53, new Uint8Array(), 5_000);
  await clock.settle();
  expect(clock.pending).toBe(1);
  clock.dispose();
});
