import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ACTS, type Act } from '../../../app/contracts/explain/frame.ts';
import { LiveQueue, MAX_LAG_MS } from './live-queue.ts';

/** Plays frames that arrive at these times, and returns when each one that was shown left the picture. */
function play(arrivals: readonly { act: Act; at: number }[]) {
  const queue = new LiveQueue();
  const shown: { index: number; until: number }[] = [];
  let added = 0;
  for (let now = 0; ;) {
    for (; added < arrivals.length && arrivals[added]!.at <= now; added++)
      queue.add(added, arrivals[added]!, arrivals[added]!.at);
    const next = queue.next(now);
    if (next) shown.push({ index: next.index, until: (now += next.dwellMs) });
    else if (added < arrivals.length) now = arrivals[added]!.at;
    else return shown;
  }
}

test('a burst keeps the hops that move the Pod', () => {
  const acts: Act[] = ['request', 'check', 'store', 'queue', 'choose', 'bind', 'deliver', 'run'];
  const shown = play(acts.map((act) => ({ act, at: 0 })));
  expect(shown.map(({ index }) => acts[index])).toEqual(['request', 'store', 'bind', 'deliver', 'run']);
});

test('the picture stays in order, ends on the newest frame, and lags by two seconds at most', async () => {
  const steps = fc.array(fc.record({ act: fc.constantFrom(...ACTS), gap: fc.oneof(fc.constant(0), fc.nat(1_500)) }), {
    minLength: 1,
    maxLength: 60,
  });
  await fc.assert(
    fc.property(steps, (gaps) => {
      let time = 0;
      const arrivals = gaps.map(({ act, gap }) => ({ act, at: (time += gap) }));
      const shown = play(arrivals);
      const order = shown.map(({ index }) => index);
      expect(order).toEqual(order.toSorted((a, b) => a - b));
      expect(order.at(-1)).toBe(arrivals.length - 1);
      for (const { index, until } of shown) expect(until - arrivals[index]!.at).toBeLessThanOrEqual(MAX_LAG_MS + 0.001);
    }),
    { seed: 1, numRuns: 200 },
  );
});
