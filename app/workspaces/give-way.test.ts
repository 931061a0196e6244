import { expect, it } from 'vitest';
import { VirtualClock } from '../base/clock/index.ts';
import { Turns } from '../base/lifecycle/index.ts';
import { givingWayTo } from './give-way.ts';

it('holds background work back until a second after the last of several operations', async () => {
  const clock = new VirtualClock({ start: 0, paused: true });
  const turns = new Turns();
  const giveWay = givingWayTo(
    {
      get idle() {
        return turns.over;
      },
    },
    clock,
  );
  const resumedAt: number[] = [];
  const piece = () => void giveWay().then(() => resumedAt.push(clock.now()));

  piece();
  await clock.advance(100);
  void turns.take(() => clock.sleep(2_000));
  piece();
  await clock.advance(2_500);
  void turns.take(() => clock.sleep(900));
  await clock.advance(10_000);
  clock.dispose();
  expect(resumedAt).toEqual([0, 4_500]);
});
